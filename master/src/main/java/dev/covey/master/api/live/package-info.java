/**
 * Watch streams that send resource changes to API clients as server-sent events. A stream always
 * sends a changed resource's latest state. A client that is too slow or resumes too late is told to
 * resync.
 */
@NullMarked
package dev.covey.master.api.live;

import org.jspecify.annotations.NullMarked;
