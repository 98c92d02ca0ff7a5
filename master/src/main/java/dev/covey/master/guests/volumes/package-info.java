/**
 * Volumes, their snapshots and storage pools: their API, commands and jobs. The instances controller places volumes,
 * with the rules in {@code placement}.
 */
@NullMarked
package dev.covey.master.guests.volumes;

import org.jspecify.annotations.NullMarked;
