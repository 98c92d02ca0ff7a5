package dev.covey.node.doctor;

import dev.covey.master.cluster.membership.connectivity.PortProbe;

/**
 * Whether the cluster has a quorum, as far as this machine can tell. A machine that gets no replies cannot know whether
 * it is cut off or the other machines are, and the verdict says so.
 *
 * @param summary the line that every command prints for the quorum
 * @param remedy empty with quorum
 */
record QuorumVerdict(State state, String summary, String remedy) {

    private static final String RECOVER =
            " Only if most masters are lost for good: 'covey quorum recover' on one that is left.";

    enum State {
        PRESENT,
        ABSENT,
        UNKNOWN
    }

    static QuorumVerdict of(ClusterObservation seen) {
        if (seen.hasQuorum()) {
            return new QuorumVerdict(
                    State.PRESENT,
                    "yes (%d of %d votes available, %d needed)"
                            .formatted(reached(seen), seen.voters().size(), needed(seen)),
                    "");
        }
        // A session outlives the quorum by seconds, so its master's own answer counts more.
        if (seen.self()
                .session()
                .filter(id -> seen.replies().get(id) instanceof MasterReply.Unreachable && seen.runs(id))
                .isPresent()) {
            return new QuorumVerdict(State.PRESENT, "yes (the active master confirms this node's heartbeats)", "");
        }
        if (seen.answered()) {
            return withoutLeader(seen);
        }
        boolean allStopped =
                !seen.replies().isEmpty() && seen.replies().keySet().stream().allMatch(seen::stopped);
        return allStopped
                ? new QuorumVerdict(State.ABSENT, "NO (no master runs)", "Start Covey on each master.")
                : new QuorumVerdict(
                        State.UNKNOWN,
                        "unknown (no master answers this machine)",
                        "Workers keep serving users. Run 'covey doctor' on a master.");
    }

    /** With quorum the database counts the votes. Without one, this counts the voters that run. */
    static int reached(ClusterObservation seen) {
        return seen.hasQuorum()
                ? (int) seen.best().masters().quorum().reached()
                : (int) seen.voters().stream().filter(seen::runs).count();
    }

    static int needed(ClusterObservation seen) {
        return seen.voters().size() / 2 + 1;
    }

    private static QuorumVerdict withoutLeader(ClusterObservation seen) {
        String votes = "%d of %d votes, %d needed"
                .formatted(reached(seen), seen.voters().size(), needed(seen));
        long unheard = seen.voters().stream()
                .filter(id -> !(seen.replies().get(id) instanceof MasterReply.Answered) && !seen.stopped(id))
                .count();
        if (unheard >= needed(seen)) {
            return new QuorumVerdict(
                    State.UNKNOWN,
                    reached(seen) >= needed(seen)
                            ? "unknown (enough voters run, but too few answer this machine)"
                            : "NO, not from here (this machine finds " + votes + ")",
                    "The others may have a quorum among themselves: run 'covey status' there." + RECOVER);
        }
        if (reached(seen) < needed(seen)) {
            return new QuorumVerdict(
                    State.ABSENT,
                    "NO (" + votes + ")",
                    "Start the missing masters; the cluster then recovers automatically." + RECOVER);
        }
        return stuck(seen);
    }

    private static QuorumVerdict stuck(ClusterObservation seen) {
        String running =
                "%d of %d voters run".formatted(reached(seen), seen.voters().size());
        String summary = "NO (" + running + ", but have no leader)";
        if (seen.voters().stream().filter(seen::runs).anyMatch(id -> databaseBlocked(seen, id))) {
            return new QuorumVerdict(
                    State.ABSENT,
                    summary,
                    "They cannot reach each other's database port. Open it in both directions;"
                            + " they then elect a leader by themselves.");
        }
        if (seen.mostKnowALeader()) {
            return new QuorumVerdict(
                    State.UNKNOWN,
                    "unknown (" + running + ", but did not confirm their leader in time)",
                    "Repeat with '--timeout 10s'. 'covey doctor' on each master shows pauses and" + " slow disks.");
        }
        String cause = seen.answers().anyMatch(answer -> answer.masters().changing())
                ? "A change of members is unfinished."
                : "Their database ports are open, and an election takes only seconds.";
        return new QuorumVerdict(
                State.ABSENT,
                summary,
                cause
                        + " If this lasts, 'covey doctor' on each master shows pauses and slow or"
                        + " full disks. Then try 'systemctl restart covey' on each, and last"
                        + " 'covey quorum recover' on one.");
    }

    private static boolean databaseBlocked(ClusterObservation seen, String id) {
        long port = seen.node(id).ports().raft();
        return seen.probesOf(id)
                .anyMatch(probe -> probe.address().port() == port && probe.result() != PortProbe.Result.OPEN);
    }

    CheckResult finding() {
        return state == State.PRESENT ? CheckResult.ok("quorum", summary) : CheckResult.bad("quorum", summary, remedy);
    }
}
