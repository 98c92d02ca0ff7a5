package dev.covey.master.cluster.membership.masters;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;

/**
 * Checks that removing a voter keeps quorum and, unless forced, does not reduce fault tolerance.
 *
 * @param group the Raft group as the leader sees it
 */
public record VoterRemovalCheck(QuorumView group, Resources resources) {

    /** How many master failures the cluster tolerates before and after the removal. */
    public record ToleranceChange(int before, int after) {
        boolean isLower() {
            return after < before;
        }
    }

    /** Returns how removing the node changes fault tolerance. */
    public ToleranceChange of(Resource<NodeSpec, NodeStatus> node) {
        return new ToleranceChange(
                group.tolerance(this::zone).mayLose(),
                without(node).tolerance(this::zone).mayLose());
    }

    /** Rejects a removal that would lose quorum or, unless forced, reduce fault tolerance. */
    public void check(Resource<NodeSpec, NodeStatus> node, boolean forced) {
        if (group.member(node.id()).filter(QuorumMember::votes).isEmpty()) {
            return;
        }
        FaultTolerance after = without(node).tolerance(this::zone);
        if (after.votes().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "last_voter",
                    "'%s' is the only master that votes. %s".formatted(node.name(), howToReplace(resources, node)));
        }
        if (!after.quorate()) {
            throw CommandPreconditions.conflict(
                    "quorum_unsafe",
                    "Without '%s' the remaining masters would have no quorum: only %d of %d"
                                    .formatted(
                                            node.name(),
                                            after.reached(),
                                            after.votes().size())
                            + " are reachable. Bring the others back first.");
        }
        ToleranceChange change = of(node);
        if (change.isLower() && !forced) {
            throw CommandPreconditions.conflict(
                    "less_tolerant",
                    ("Without %s '%s' the cluster could lose %d more instead of %d. Add another master"
                                    + " first, or go ahead anyway (--force).")
                            .formatted(word(node.spec()), node.name(), change.after(), change.before()));
        }
    }

    /** A deleted node stops at once, so the other voters must be able to vote it out without it. */
    void checkMayStopAtOnce(Resource<NodeSpec, NodeStatus> node) {
        long others = without(node).voters().stream()
                .filter(group::isReachable)
                .filter(voter -> resources.get(CoreKinds.NODE, voter.node()).isPresent())
                .count();
        if (group.member(node.id()).filter(QuorumMember::votes).isPresent()
                && others <= group.voters().size() / 2) {
            throw CommandPreconditions.conflict(
                    "vote_needed",
                    "The vote of '%s' is still needed for a majority. Let the last change finish (see 'covey masters'), and remove lost masters first."
                            .formatted(node.name()));
        }
    }

    /** Says how to replace the only voter. A swap takes a worker or an observer, so a second master must become one. */
    private static String howToReplace(Resources resources, Resource<NodeSpec, NodeStatus> voter) {
        return resources.complete().list(CoreKinds.NODE).stream()
                        .filter(other -> other.spec().master()
                                && !other.spec().observer()
                                && !other.id().equals(voter.id()))
                        .findFirst()
                        .map(other -> ShellWords.lastArgument(other.name()))
                        .map(name ->
                                "To replace it with the other master, run 'covey master remove %s' and then 'covey master swap %s'."
                                        .formatted(name, name))
                        .orElse("To replace it with a worker, run 'covey master swap NODE'.")
                + " Or add masters until there are three.";
    }

    /** Returns "witness" or "master", for messages. */
    public static String word(NodeSpec node) {
        return node.witness() ? "witness" : "master";
    }

    private QuorumView without(Resource<NodeSpec, NodeStatus> node) {
        return group.without(node.id());
    }

    private String zone(String node) {
        return resources.get(CoreKinds.NODE, node).map(n -> n.spec().zone()).orElse("");
    }
}
