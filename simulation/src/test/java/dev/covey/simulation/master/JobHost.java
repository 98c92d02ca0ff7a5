package dev.covey.simulation.master;

import dev.covey.runtime.resource.ResourceCache;
import dev.covey.simulation.store.MasterStore;
import dev.covey.simulation.time.SimulatedProcess;
import dev.covey.simulation.worker.SimulatedHardware;
import java.time.InstantSource;

/**
 * What one life of a master gives to its jobs.
 *
 * @param time cluster time
 */
public record JobHost(
        SimulatedHardware body, SimulatedProcess process, MasterStore store, ResourceCache cache, InstantSource time) {}
