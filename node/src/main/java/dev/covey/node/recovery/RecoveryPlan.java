package dev.covey.node.recovery;

import dev.covey.model.Epoch;
import dev.covey.model.Problem;
import dev.covey.node.contact.EpochClient.EpochReply;
import dev.covey.node.contact.ReplicaPosition;
import dev.covey.node.directory.NodeFile;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes a forced quorum recovery on this master and decides whether it is allowed.
 *
 * @param node this master
 * @param own the state of its replica
 * @param others the other members and their replies
 */
public record RecoveryPlan(NodeFile node, LocalReplica own, List<Other> others) {

    /** The option that allows discarding changes that only another master has. */
    public static final String ACCEPT = "--accept-loss";

    /** Copies the list. */
    public RecoveryPlan {
        others = List.copyOf(others);
    }

    /** Another member and its reply. */
    record Other(RecoveryPeer candidate, EpochReply reply) {
        Optional<ReplicaPosition> reach() {
            return reply instanceof EpochReply.Answer answer ? Optional.of(answer.reach()) : Optional.empty();
        }
    }

    /**
     * Returns why the recovery is refused, if it is.
     *
     * @param acceptLoss whether changes on a reachable master may be discarded
     */
    public Optional<Problem> refusal(boolean acceptLoss) {
        Optional<Problem> never = elsewhere().or(this::quorum);
        return acceptLoss ? never : never.or(this::behind).or(this::enough);
    }

    private Optional<Problem> elsewhere() {
        return others.stream()
                .filter(other -> other.reach().filter(this::isAhead).isPresent())
                .findFirst()
                .map(other -> conflict(
                        "recovered_elsewhere",
                        ("A recovery has excluded '%s': master '%s' is in epoch %s already%s. 'covey quorum"
                                        + " diverged' lists the changes that only this master has; then run 'covey leave"
                                        + " --yes' here and join again.")
                                .formatted(
                                        node.name(),
                                        other.candidate().name(),
                                        Epoch.name(other.reach().orElseThrow().incarnation()),
                                        since(other.reach().orElseThrow()))));
    }

    private boolean isAhead(ReplicaPosition position) {
        return position.incarnation() > own.incarnation();
    }

    private String since(ReplicaPosition position) {
        return position.recoveryExcluding(node.nodeId())
                .map(recovery -> ", since " + recovery.at().truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
    }

    private Optional<Problem> quorum() {
        if (own.quorum()) {
            return Optional.of(conflict(
                    "quorum_present",
                    "The masters still have quorum: a majority of them confirms the data on '%s'. No recovery is needed."
                            .formatted(node.name())));
        }
        return others.stream()
                .filter(other -> other.reach().filter(ReplicaPosition::quorum).isPresent())
                .findFirst()
                .map(other -> conflict(
                        "quorum_present",
                        ("Master '%s' still has quorum. Start this master ('systemctl start covey') and"
                                        + " check that port %d is open between them; it then catches up automatically.")
                                .formatted(
                                        other.candidate().name(), node.ports().raft())));
    }

    /** Says which acknowledged changes the recovery can lose. */
    String possibleLoss() {
        String changes = "changes after revision "
                + own.revision()
                + own.changedAt()
                        .map(at -> " (" + at.truncatedTo(ChronoUnit.SECONDS) + ")")
                        .orElse("");
        if (own.voters().isEmpty()) {
            return "Can be lost: all " + changes + ". The log of this master was not readable.";
        }
        boolean inEveryMajority = behind().isEmpty()
                && own.voters().contains(node.nodeId())
                && own.voters().size() <= 2;
        return inEveryMajority
                ? "Can be lost: nothing, because every change needed this master. Only if this"
                        + " directory is an older copy: the "
                        + changes
                        + "."
                : "Can be lost: the " + changes + " that the other masters accepted without this one.";
    }

    private Optional<Problem> behind() {
        return others.stream()
                .filter(other -> other.reach().filter(this::hasMore).isPresent())
                .findFirst()
                .map(other -> conflict(
                        "survivor_behind",
                        ("'%s' is not the most up-to-date reachable master: it ends with %s and '%s' with"
                                        + " %s. Recover on that master, or discard its extra changes with %s.")
                                .formatted(
                                        node.name(),
                                        "revision " + own.revision(),
                                        other.candidate().name(),
                                        other.reach().orElseThrow().revision(),
                                        ACCEPT)));
    }

    private boolean hasMore(ReplicaPosition position) {
        return position.incarnation() == own.incarnation() && position.revision() > own.revision();
    }

    /** Refuses if the reachable voters are a majority, since they may be about to elect a leader. */
    private Optional<Problem> enough() {
        int members = own.voters().size();
        int self = own.voters().contains(node.nodeId()) ? 1 : 0;
        List<String> there = others.stream()
                .filter(other -> other.reach().isPresent())
                .filter(other -> own.voters().contains(other.candidate().id()))
                .map(other -> "'" + other.candidate().name() + "'")
                .toList();
        return members > 1 && there.size() + self > members / 2
                ? Optional.of(conflict(
                        "quorum_possible",
                        "Most masters are not lost: %s of %d are reachable: this one, %s. Open port %d between them so that they can elect a leader, or exclude the others with %s."
                                .formatted(
                                        there.size() + self,
                                        members,
                                        String.join(", ", there),
                                        node.ports().raft(),
                                        ACCEPT)))
                : Optional.empty();
    }

    /** Returns the names of the members that would be excluded. */
    public String names() {
        return others.stream().map(other -> other.candidate().name()).collect(Collectors.joining(", "));
    }

    private static Problem conflict(String code, String message) {
        return new Problem.Conflict(code, message);
    }
}
