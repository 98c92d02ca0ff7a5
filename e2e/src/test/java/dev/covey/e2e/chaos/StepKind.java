package dev.covey.e2e.chaos;

import java.util.EnumSet;
import java.util.Set;

/** What a step does to its target. It decides what the checkers excuse, and which steps may overlap. */
enum StepKind {
    /** A change of settings or workloads that leaves all nodes in service. */
    CHANGE,
    /** Planned work that needs all nodes, or restarts their agents. */
    MAINTENANCE,
    /** Guests leave the target, which keeps running. */
    EVACUATION,
    /** The target shuts down in the normal way and boots again. */
    SHUTDOWN,
    /** Nodes change their roles. */
    SWAP,
    /** The target is drained and removed, and joins again. */
    REMOVAL,
    /** The target's agent dies, hangs or has a wrong clock. */
    AGENT_FAULT,
    /** The target loses power and all data that it has not synced. */
    POWER_CUT,
    /** The target reaches no master. */
    PARTITION,
    /** The target's disk is full. */
    FULL_DISK,
    /** Another program on the target deletes its packet rules, so that requests may fail until the repair. */
    RULES_FLUSHED,
    /** A container, a user or a program on the target misbehaves. No other workload may notice. */
    HOSTILE,
    /** The singleton on the target goes to the trash and returns. It stops, and must lose nothing. */
    SINGLETON_IN_TRASH,
    /** The users of the VPN on the target go to the trash and return. Their requests fail meanwhile. */
    USERS_IN_TRASH,
    /** All machines are off at once. Further entries say how each went down. */
    BLACKOUT,
    /** All masters are lost, and the cluster is restored from a backup. */
    RESTORE;

    boolean isFault() {
        return switch (this) {
            case CHANGE,
                    MAINTENANCE,
                    EVACUATION,
                    SHUTDOWN,
                    SWAP,
                    REMOVAL,
                    RULES_FLUSHED,
                    HOSTILE,
                    SINGLETON_IN_TRASH,
                    USERS_IN_TRASH -> false;
            case AGENT_FAULT, POWER_CUT, PARTITION, FULL_DISK, BLACKOUT, RESTORE -> true;
        };
    }

    /** Faults strike during planned work, but a careful administrator starts no two kinds of maintenance at once. */
    boolean mayOverlap(StepKind other) {
        Set<StepKind> both = EnumSet.of(this, other);
        // Another step would excuse the failures that a hostile one must not cause.
        if (both.contains(RESTORE) || both.contains(BLACKOUT) || both.contains(HOSTILE)) {
            return false;
        }
        // The lab makes a partition with rules, which a flush would end.
        if (both.equals(EnumSet.of(RULES_FLUSHED, PARTITION))) {
            return false;
        }
        if (both.contains(CHANGE)) {
            return true;
        }
        return !both.contains(SWAP) && !both.contains(REMOVAL) && (isFault() || other.isFault());
    }
}
