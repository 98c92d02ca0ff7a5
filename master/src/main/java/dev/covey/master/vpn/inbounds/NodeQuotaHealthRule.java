package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import java.time.Duration;
import java.time.LocalDate;
import java.util.stream.Stream;

/** Finds the nodes that are running out of their monthly traffic quota. */
public final class NodeQuotaHealthRule {
    static final ConditionType EXHAUSTED =
            new ConditionType("node_quota_exhausted", Impact.URGENT, Duration.ZERO, "node_quota_cleared");
    private static final ConditionType HIGH = ConditionType.of("node_quota_high", Impact.WARNING);

    /** The rule for nodes. */
    public static final HealthRule RULE = HealthRule.forEach(CoreKinds.NODE, NodeQuotaHealthRule::inspect);

    private NodeQuotaHealthRule() {}

    private static Stream<HealthFinding> inspect(Resource<?, ?> node, HealthContext context) {
        return NodeTrafficMonth.of(context.resources().view(), node.id()).stream()
                .flatMap(month -> {
                    LocalDate reset = LocalDate.ofInstant(
                            month.resetsAt(), context.resources().timeZone());
                    return switch (month.level()) {
                        case LOW -> Stream.empty();
                        case HIGH ->
                            Stream.of(HIGH.on(
                                    node,
                                    "Node '%s' has used 80 %% of its traffic quota, which starts again on %s."
                                            .formatted(node.name(), reset)));
                        case EXHAUSTED ->
                            Stream.of(EXHAUSTED
                                    .on(node, "Node '%s' has used up its traffic quota.".formatted(node.name()))
                                    .withRemedy(
                                            "Subscriptions leave out its inbounds until %s, or until you raise the quota."
                                                    .formatted(reset)));
                    };
                });
    }
}
