/**
 * Moves instances between workers, on request and when a worker is drained. The workers copy the data between
 * themselves; a master only decides who owns the instance (decision 37).
 */
@NullMarked
package dev.covey.master.guests.migration;

import org.jspecify.annotations.NullMarked;
