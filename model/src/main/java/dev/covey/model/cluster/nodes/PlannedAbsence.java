package dev.covey.model.cluster.nodes;

/** The kinds of planned absence that a node announces to the masters before it leaves. */
public enum PlannedAbsence {
    /** The agent restarts, for example for an upgrade. Everything that it has started keeps running. */
    AGENT_RESTART,
    /**
     * A node that ran in the foreground stops. Its instances keep running, but its inbounds and load balancers stop.
     */
    AGENT_STOP,
    /** The machine is about to reboot or power off, and waits for its singletons to move away first. */
    EVACUATION,
    /** The machine reboots or powers off. Nothing moves any more, and its instances shut down. */
    SHUTDOWN;

    /** Returns whether the whole machine goes down, and not only its agent. */
    public boolean stopsMachine() {
        return this == EVACUATION || this == SHUTDOWN;
    }
}
