package dev.covey.master.cluster.membership.quorum;

import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides the next membership change: which master to add, promote, demote or remove. */
final class QuorumPolicy {
    private final QuorumView group;
    private final Predicate<String> caughtUp;
    private final Set<String> successors;
    private final Map<String, Resource<NodeSpec, NodeStatus>> masters;

    /**
     * Creates a policy for the group's current state.
     *
     * @param successors ids of nodes that are replacing another master
     */
    QuorumPolicy(
            QuorumView group,
            List<Resource<NodeSpec, NodeStatus>> nodes,
            Set<String> successors,
            Predicate<String> caughtUp) {
        this.group = group;
        this.caughtUp = caughtUp;
        this.successors = successors;
        this.masters = nodes.stream()
                .filter(n -> n.spec().mayVote())
                .collect(Collectors.toMap(Resource::id, Function.identity()));
    }

    /** Returns the next change; empty if none is needed or possible yet. */
    Optional<QuorumChange> next() {
        if (group.changing() || group.members().isEmpty()) {
            return Optional.empty();
        }
        return removal().or(this::admission).or(this::promotion).or(this::demotion);
    }

    private Optional<QuorumChange> removal() {
        List<String> former = group.members().stream()
                .map(QuorumMember::node)
                .filter(n -> !masters.containsKey(n))
                .toList();
        Optional<QuorumChange> other =
                former.stream().filter(n -> !n.equals(group.self())).findFirst().map(QuorumChange.Remove::new);
        return former.isEmpty() ? Optional.empty() : other.or(this::handOver);
    }

    private Optional<QuorumChange> handOver() {
        return group.voters().stream()
                .filter(m -> !m.node().equals(group.self()) && isReady(m.node()))
                .filter(m -> master(m.node()).filter(n -> n.spec().master()).isPresent())
                .min(Comparator.comparingLong((QuorumMember m) -> m.lag().orElse(Long.MAX_VALUE)))
                .map(m -> new QuorumChange.HandOver(m.node()));
    }

    private Optional<QuorumChange> admission() {
        return masters.values().stream()
                .filter(n -> group.member(n.id()).isEmpty() && isReady(n.id()))
                .min(Comparator.comparing(Resource::id))
                .map(n -> new QuorumChange.Admit(n.id()));
    }

    /**
     * Promotes learners only to reach an odd number of voters, masters before witnesses. A successor is promoted before
     * its predecessor is removed. Observers are never promoted.
     */
    private Optional<QuorumChange> promotion() {
        int voters = group.voters().size();
        List<String> able = group.members().stream()
                .filter(m -> !m.votes() && isReady(m.node()) && caughtUp.test(m.node()))
                .map(QuorumMember::node)
                .filter(node -> !isObserver(node))
                .sorted(Comparator.comparing(this::isWitness)
                        .thenComparing(this::isSlow)
                        .thenComparing(node -> node))
                .toList();
        boolean even = voters % 2 == 0;
        if (able.size() < (even ? 1 : 2)) {
            return able.stream()
                    .filter(successors::contains)
                    .findFirst()
                    .map(node -> new QuorumChange.Promote(List.of(node)));
        }
        int together = voters == 1 ? 2 : 1;
        return Optional.of(new QuorumChange.Promote(able.subList(0, together)));
    }

    private boolean isWitness(String node) {
        return master(node).filter(n -> n.spec().witness()).isPresent();
    }

    /** A slow node is promoted last, because a group of two voters stalls whenever either does. */
    private boolean isSlow(String node) {
        return master(node)
                .flatMap(Resource::status)
                .flatMap(NodeStatus::slowness)
                .isPresent();
    }

    private boolean isObserver(String node) {
        return master(node).filter(n -> n.spec().observer()).isPresent();
    }

    /**
     * Two voters stop when either fails, so a cluster without a third candidate keeps only one. etcd cannot take a vote
     * away: the other member leaves, and is then admitted as a learner.
     */
    private Optional<QuorumChange> demotion() {
        long candidates =
                masters.keySet().stream().filter(node -> !isObserver(node)).count();
        if (group.voters().size() != 2 || candidates > 2 || !successors.isEmpty()) {
            return Optional.empty();
        }
        return group.voters().stream()
                .map(QuorumMember::node)
                .filter(node -> !node.equals(group.self()))
                .findFirst()
                .map(QuorumChange.Remove::new);
    }

    /** Returns whether a change is in progress or a learner awaits promotion. */
    boolean isWaiting() {
        return group.changing() || group.members().stream().anyMatch(m -> !m.votes() && !isObserver(m.node()));
    }

    private Optional<Resource<NodeSpec, NodeStatus>> master(String node) {
        return Optional.ofNullable(masters.get(node));
    }

    private boolean isReady(String node) {
        return master(node)
                .flatMap(Resource::status)
                .filter(s -> s.state() == NodeStatus.State.READY)
                .isPresent();
    }
}
