package dev.covey.master.api.resource;

import dev.covey.master.command.Expect;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.quorum.Member;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.Tolerance;
import dev.covey.runtime.resource.Resources;

/**
 * What the masters survive with one of them gone: no change lowers that without being told to.
 *
 * @param group as the leader sees it
 */
record Departure(QuorumView group, Resources resources) {

    /** How many more masters may be lost before, and after. */
    record Price(int before, int after) {
        boolean isLower() {
            return after < before;
        }
    }

    /** What it costs that a node leaves the group. */
    Price of(Resource<NodeSpec, NodeStatus> node) {
        return new Price(
                group.tolerance(this::zone).mayLose(),
                without(node).tolerance(this::zone).mayLose());
    }

    /**
     * Refuses where those who remain could not go on, and, unless it is forced, where they would
     * survive less.
     */
    void check(Resource<NodeSpec, NodeStatus> node, boolean forced) {
        if (group.member(node.id()).filter(Member::votes).isEmpty()) {
            return;
        }
        Tolerance after = without(node).tolerance(this::zone);
        if (after.votes().isEmpty()) {
            throw Expect.conflict(
                    "last_voter",
                    "Expected another master that votes, but '%s' is the only one. Add masters until"
                                    .formatted(node.name())
                            + " there are three; see 'covey masters'.");
        }
        if (!after.quorate()) {
            throw Expect.conflict(
                    "quorum_unsafe",
                    "Expected the remaining masters to have quorum without '%s', but only %d of %d"
                                    .formatted(node.name(), after.reached(), after.votes().size())
                            + " are reachable. Bring the others back first.");
        }
        Price price = of(node);
        if (price.isLower() && !forced) {
            throw Expect.conflict(
                    "less_tolerant",
                    ("Expected the same fault tolerance without %s '%s', but the cluster could lose"
                         + " %d more instead of %d. Add another master first, or use --force.")
                            .formatted(
                                    word(node.spec()), node.name(), price.after(), price.before()));
        }
    }

    /** A deleted node stops at once, so the other voters must be able to vote it out without it. */
    void checkMayStopAtOnce(Resource<NodeSpec, NodeStatus> node) {
        long others =
                without(node).voters().stream()
                        .filter(group::answers)
                        .filter(voter -> resources.get(Type.NODE, voter.node()).isPresent())
                        .count();
        if (group.member(node.id()).filter(Member::votes).isPresent()
                && others <= group.voters().size() / 2) {
            throw Expect.conflict(
                    "vote_needed",
                    "Expected a majority without '%s', but its vote is still needed. Let the last change finish (see 'covey masters'), and remove lost masters first."
                            .formatted(node.name()));
        }
    }

    /** What a node that may vote is called. */
    static String word(NodeSpec node) {
        return node.witness() ? "witness" : "master";
    }

    private QuorumView without(Resource<NodeSpec, NodeStatus> node) {
        return group.without(node.id());
    }

    private String zone(String node) {
        return resources.get(Type.NODE, node).map(n -> n.spec().zone()).orElse("");
    }
}
