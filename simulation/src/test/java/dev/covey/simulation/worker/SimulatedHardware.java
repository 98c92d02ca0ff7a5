package dev.covey.simulation.worker;

import dev.covey.runtime.ids.IdGenerator;
import dev.covey.simulation.time.NodeClock;

/** What of a machine outlives its processes. */
public record SimulatedHardware(
        String machine,
        NodeClock clock,
        IdGenerator ids,
        SimulatedDisk disk,
        SimulatedCore core,
        SimulatedContainers containers,
        SimulatedBalancers balancers) {

    /** Its certificate. */
    public SimulatedCertificates papers() {
        return new SimulatedCertificates(clock, disk.shelf("certificate"));
    }
}
