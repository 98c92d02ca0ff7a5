package dev.covey.simulation.worker;

import dev.covey.runtime.ids.IdGenerator;
import dev.covey.simulation.time.NodeClock;

/** What of a machine outlives its processes. */
public record Hardware(
        String machine, NodeClock clock, IdGenerator ids, Disk disk, Core core, Dock dock, Porter porter) {

    /** Its certificate. */
    public Papers papers() {
        return new Papers(clock, disk.shelf("certificate"));
    }
}
