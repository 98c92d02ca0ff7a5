package dev.covey.master.cluster.status;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthFinding.Expectation;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What can be wrong with the masters' votes and with the active master's clock. */
record QuorumHealthRule(LeaderHealth leader) {
    private static final ConditionType VOTE_MISSING = ConditionType.lasting("vote_missing", Impact.FAULT);
    private static final ConditionType UNEVEN_VOTES = ConditionType.of("votes_uneven", Impact.WARNING);
    private static final ConditionType VOTES_IN_ONE_ZONE = ConditionType.of("votes_in_one_zone", Impact.WARNING);
    private static final ConditionType CLOCK_JUMP = ConditionType.of("clock_jump", Impact.FAULT);

    Stream<HealthFinding> inspect(Resource<?, ?> cluster, HealthContext context) {
        List<Resource<NodeSpec, NodeStatus>> nodes = context.resources().list(CoreKinds.NODE);
        QuorumView quorum = leader.quorum();
        Map<String, String> zones = nodes.stream()
                .collect(Collectors.toMap(Resource::id, node -> node.spec().zone()));
        FaultTolerance tolerance = quorum.tolerance(node -> zones.getOrDefault(node, ""));
        return Stream.of(
                        leader.jump().map(jump -> clock(cluster, jump, context)),
                        count(quorum.voters().size(), nodes).map(text -> UNEVEN_VOTES.on(cluster, text)),
                        tolerance.warning().map(text -> missing(VOTE_MISSING.on(cluster, text), quorum, context)),
                        tolerance.fatalZones().stream()
                                .findFirst()
                                .map(zone -> VOTES_IN_ONE_ZONE.on(
                                        cluster,
                                        "%d of %d votes are in zone '%s': losing that zone loses quorum."
                                                .formatted(
                                                        tolerance.in(zone),
                                                        tolerance.votes().size(),
                                                        zone))))
                .flatMap(Optional::stream);
    }

    private static HealthFinding missing(HealthFinding finding, QuorumView quorum, HealthContext context) {
        List<String> silent = quorum.voters().stream()
                .filter(member -> !quorum.isReachable(member))
                .map(QuorumMember::node)
                .toList();
        String names = silent.stream()
                .map(id -> context.resources()
                        .get(CoreKinds.NODE, id)
                        .map(Resource::name)
                        .orElse(id))
                .collect(Collectors.joining("', '"));
        return finding.because("The vote of '%s' is missing.".formatted(names))
                .withRemedy("Run 'covey doctor' there.")
                .withExpectation(
                        silent.stream().allMatch(context::isRestarting) ? Expectation.INTERRUPTION : Expectation.NONE)
                .explainedBy(silent.stream().flatMap(NodeHealthRule::explanations));
    }

    private static Optional<String> count(int voters, List<Resource<NodeSpec, NodeStatus>> nodes) {
        if (voters > 1 && voters % 2 == 0) {
            return Optional.of("There are %d votes, which is an even number: one fewer would tolerate as many failures."
                    .formatted(voters));
        }
        long candidates = nodes.stream()
                .filter(node -> node.spec().mayVote() && !node.spec().observer())
                .count();
        if (voters != 1 || candidates != 2) {
            return Optional.empty();
        }
        return Optional.of(
                nodes.stream().anyMatch(node -> node.spec().witness())
                        ? "The witness has no vote yet: add a second master, so that the cluster survives the loss of one."
                        : "The second master stands by without a vote: add a third master or a witness, so that the cluster survives the loss of one.");
    }

    /** The size of the jump drifts, so the first figure stays. */
    private static HealthFinding clock(Resource<?, ?> cluster, ClockJump jump, HealthContext context) {
        String beginning = "The active master's clock ";
        String cause = StoredCondition.of(context.resources(), cluster.key()).stream()
                .map(HealthCondition::cause)
                .filter(old -> old.startsWith(beginning + jump.why().replaceFirst("[0-9].*", "")))
                .findFirst()
                .orElse(beginning + jump.why() + ". Cluster time does not follow it.");
        return CLOCK_JUMP
                .on(cluster, "A clock is wrong.")
                .because(cause)
                .withRemedy("If the clock is right, run 'covey time set'. Otherwise correct it.");
    }
}
