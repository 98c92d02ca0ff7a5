/**
 * Where volumes are and can be. The scheduler and the dispatcher use this package; the API is in the parent package.
 */
@NullMarked
package dev.covey.master.guests.volumes.state;

import org.jspecify.annotations.NullMarked;
