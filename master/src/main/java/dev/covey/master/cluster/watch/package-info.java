/** Streams changes of resources to API clients as server-sent events. */
@NullMarked
package dev.covey.master.cluster.watch;

import org.jspecify.annotations.NullMarked;
