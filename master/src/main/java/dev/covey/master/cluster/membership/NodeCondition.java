package dev.covey.master.cluster.membership;

import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodeStatus.State;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Distinguishes a slow node from a lost node. It uses the node's heartbeats, the node's alerts, and the node's health
 * as a member of the database.
 *
 * @param heard whether its agent has registered in this leader term
 * @param connecting whether it has registered in this leader term, but has sent no heartbeat yet. A slow agent gives up
 *     on a registration that the master still accepts. It tries the other masters next, and cannot report its slowness.
 * @param silence time since its last heartbeat, or since the term began
 * @param late whether its heartbeats have recently been late
 * @param alerts the alerts that the node last reported
 * @param restartTimeout how long the node may be unresponsive after announcing an absence; empty if it has announced
 *     none
 * @param masterIsSlow whether the active master is short of processor time
 */
record NodeCondition(
        String node,
        boolean heard,
        boolean connecting,
        Duration silence,
        boolean late,
        List<HostAlert> alerts,
        Optional<Duration> restartTimeout,
        QuorumView quorum,
        boolean masterIsSlow) {

    /** A node that has just sent a heartbeat is alive. */
    private static final Duration RECENT = Duration.ofSeconds(2);

    /** A master that has lost its quorum may be the one that is cut off, and judges nobody. */
    boolean isReliable() {
        return quorum.leader().equals(Optional.of(quorum.self()))
                && (quorum.members().isEmpty() || quorum.tolerance(_ -> "").quorate());
    }

    /** Returns how long the node may be unresponsive, which is longer if it is known to be slow or to restart. */
    Duration timeout(Duration nodeTimeout) {
        boolean slow = late
                || connecting
                || !measured().isEmpty()
                || (masterIsSlow && !heard)
                || quorum.member(node)
                        .filter(member -> member.health() != MemberHealth.UNREACHABLE)
                        .isPresent();
        return restartTimeout.orElse(nodeTimeout.multipliedBy(slow ? OwnClusterSpec.SLOW_NODE_FACTOR : 1));
    }

    State state(State before, Duration nodeTimeout) {
        State present = restartTimeout.isPresent() ? State.RESTARTING : State.READY;
        // The active master runs this code, so it is not lost, whatever its agent does.
        if (node.equals(quorum.self()) && before != State.JOINING) {
            return present;
        }
        boolean overdue = silence.compareTo(timeout(nodeTimeout)) >= 0;
        if (before == State.LOST) {
            return heard && silence.compareTo(nodeTimeout) < 0 ? present : State.LOST;
        }
        if (!heard && before == State.JOINING) {
            return State.JOINING;
        }
        return overdue ? State.LOST : present;
    }

    /** Says why a ready node is slow; empty if it is not. {@code before} is the last answer. */
    String slowness(String before, Duration nodeTimeout) {
        Optional<QuorumMember> voter = quorum.member(node).filter(QuorumMember::votes);
        if (voter.filter(member -> member.health() == MemberHealth.DISK_STALLED).isPresent()) {
            return "Its disk does not complete writes, so it cannot vote or serve requests.";
        }
        boolean recent = heard && silence.compareTo(RECENT) <= 0;
        if (recent && voter.filter(this::lacksDatabase).isPresent()) {
            return "Its copy of the database does not follow the active master yet.";
        }
        if (!measured().isEmpty()) {
            return measured();
        }
        if (late || silence.compareTo(nodeTimeout) >= 0) {
            return masterIsSlow && !node.equals(quorum.self())
                    ? "Its heartbeats arrive late, perhaps because the active master is slow."
                    : "Its heartbeats arrive late. Run 'covey doctor' there, and check the" + " network.";
        }
        return recent ? "" : before;
    }

    /** If its agent stopped responding together with its database, the whole machine is gone. */
    private boolean lacksDatabase(QuorumMember member) {
        return member.health() == MemberHealth.UNREACHABLE
                && member.lastContact()
                        .filter(ago -> ago.compareTo(silence.plus(RECENT)) < 0)
                        .isEmpty();
    }

    private String measured() {
        return alerts.stream()
                .filter(alert -> alert.cause().slowsNode())
                .map(alert -> alert.text() + " " + alert.remedy())
                .collect(Collectors.joining(" "));
    }
}
