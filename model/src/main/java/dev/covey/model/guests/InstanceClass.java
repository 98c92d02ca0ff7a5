package dev.covey.model.guests;

/** The failover policy of an instance: what happens when its worker becomes unreachable. */
public enum InstanceClass {
    /** Stays on its worker and is never rescheduled, because its disk exists only there. */
    KEEP,
    /** Keeps running while a replacement starts elsewhere; one is removed when the worker returns. */
    REPLICA,
    /** Never runs twice: it is stopped on the old worker before it starts on another. */
    SINGLETON;

    /** Returns whether the instance may be rescheduled when its worker is lost. */
    public boolean moves() {
        return this != KEEP;
    }
}
