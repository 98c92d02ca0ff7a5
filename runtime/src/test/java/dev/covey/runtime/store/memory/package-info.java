/**
 * A deterministic in-memory store on a simulated replicated log, for tests and simulations.
 *
 * <p>Tests use {@link dev.covey.runtime.store.memory.MemoryCluster} to control elections, partitions, commits and lost
 * responses. Each {@link dev.covey.runtime.store.memory.MemoryStore} gives access to one member. There are no threads,
 * clocks or randomness.
 */
@NullMarked
package dev.covey.runtime.store.memory;

import org.jspecify.annotations.NullMarked;
