package dev.covey.master.vpn.exits;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.Resource;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.vpn.ExitSettings;
import dev.covey.model.vpn.ExitSpec;
import dev.covey.model.vpn.ExitStatus;
import dev.covey.model.vpn.VpnKinds;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be wrong with an exit. */
public final class ExitHealthRule {
    /** Three probes in a row have confirmed it already. */
    private static final ConditionType DOWN = ConditionType.of("exit_down", Impact.FAULT);

    private static final ConditionType OVER_QUOTA = ConditionType.of("exit_over_quota", Impact.WARNING);

    /** The rule for exits. */
    public static final HealthRule RULE = HealthRule.forEach(VpnKinds.EXIT, ExitHealthRule::inspect);

    private ExitHealthRule() {}

    private static Stream<HealthFinding> inspect(Resource<ExitSpec, ExitStatus> exit, HealthContext context) {
        Optional<String> node = Optional.of(exit.spec().settings().inbound())
                .filter(id -> !id.isEmpty())
                .flatMap(id -> context.resources().get(VpnKinds.INBOUND, id))
                .map(inbound -> inbound.spec().node());
        String traffic =
                exit.spec().settings().whenDown() == ExitSettings.WhenDown.BLOCK ? "is blocked" : "goes direct";
        return Stream.concat(
                exit.status().filter(status -> status.state() == ExitStatus.State.DOWN).stream()
                        .map(status -> DOWN.on(
                                        exit, "Exit '%s' is down, so its traffic %s.".formatted(exit.name(), traffic))
                                .because(status.why())
                                .explainedBy(node.stream().flatMap(NodeHealthRule::explanations))),
                node
                        .flatMap(id -> NodeTrafficMonth.of(context.resources().view(), id))
                        .filter(NodeTrafficMonth::exhausted)
                        .stream()
                        .map(_ -> OVER_QUOTA.on(
                                exit,
                                "Exit '%s' still leads through a node that has used up its traffic quota."
                                        .formatted(exit.name()))));
    }
}
