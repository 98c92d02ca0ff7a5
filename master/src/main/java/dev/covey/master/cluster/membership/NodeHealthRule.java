package dev.covey.master.cluster.membership;

import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be wrong with a node. */
public final class NodeHealthRule {
    /** Apps reconnect at once, so the cluster is not degraded. An inbound that stays down has a fault of its own. */
    public static final ConditionType CORE_CRASHED = ConditionType.of("core_crashed", Impact.URGENT);

    private static final ConditionType LOST = ConditionType.of("node_lost", Impact.FAULT);
    private static final ConditionType DEGRADED = ConditionType.of("degraded", Impact.FAULT);
    private static final ConditionType DISK_FULL = ConditionType.of("disk_full", Impact.FAULT);
    private static final ConditionType DISK_LOW = ConditionType.of("disk_low", Impact.WARNING);
    private static final ConditionType SLOW = ConditionType.of("node_slow", Impact.WARNING);
    private static final ConditionType CLOCK = ConditionType.of("clock_offset", Impact.URGENT);

    /** What the agent warns of, such as a protection that its machine cannot give. */
    public static final ConditionType WARNING = ConditionType.of("node_warning", Impact.ADVICE);

    /** The rule for nodes. */
    public static final HealthRule RULE = HealthRule.forEach(CoreKinds.NODE, NodeHealthRule::inspect);

    private NodeHealthRule() {}

    /** Returns the rows of the conditions of the node with this id that explain a failure of what runs on it. */
    public static Stream<String> explanations(String node) {
        return Stream.of(LOST, DEGRADED, DISK_FULL).map(type -> type.row(new Key(CoreKinds.NODE, node)));
    }

    /** Returns the condition that an alert stands for; empty if the alert is about something that is over. */
    static Optional<ConditionType> typeOf(HostAlert.Cause cause) {
        return switch (cause) {
            case DEGRADED -> Optional.of(DEGRADED);
            case DISK_FULL -> Optional.of(DISK_FULL);
            case DISK_LOW -> Optional.of(DISK_LOW);
            case CORE_CRASHED -> Optional.of(CORE_CRASHED);
            case CPU_STARVED, DISK_SLOW -> Optional.of(SLOW);
            case MACHINE_PAUSED, CORE_RESTARTED, SESSION_FAULT, CORE_OVERLOADED, HOST_REPAIRED, FORGED_ROWS ->
                Optional.empty();
        };
    }

    private static Stream<HealthFinding> inspect(Resource<NodeSpec, NodeStatus> node, HealthContext context) {
        return node.status().stream().flatMap(status -> switch (status.state()) {
            case LOST ->
                Stream.of(LOST.on(node, "Node '%s' is lost.".formatted(node.name()))
                        .because(status.why())
                        .withRemedy("Check that its machine runs, and run 'covey doctor' there."));
            case READY, RESTARTING ->
                reported(node, status, ObservedNode.of(context.resources().view(), node.id()));
            case JOINING, REMOVED -> Stream.empty();
        });
    }

    private static Stream<HealthFinding> reported(Resource<?, ?> node, NodeStatus status, ObservedNode report) {
        List<HealthFinding> findings = new ArrayList<>();
        String about = "Node '%s': ".formatted(node.name());
        for (HostAlert alert : report.alerts()) {
            typeOf(alert.cause())
                    .filter(type -> !type.equals(SLOW))
                    .map(type -> type.equals(DEGRADED)
                            ? type.on(node, "Node '%s' is degraded.".formatted(node.name()))
                                    .because(alert.text())
                            : type.on(node, about + alert.text()).withRemedy(alert.remedy()))
                    .ifPresent(findings::add);
        }
        status.slowness()
                .ifPresent(why -> findings.add(SLOW.on(node, "Node '%s' is slow.".formatted(node.name()))
                        .because(why)));
        status.warnings().stream()
                .filter(warning -> warning.startsWith(ObservedNode.CLOCK_WARNING))
                .forEach(warning -> findings.add(
                        CLOCK.on(node, about + warning).withRemedy("Correct that clock, and let NTP keep it right.")));
        if (!report.warnings().isEmpty()) {
            findings.add(WARNING.on(node, about + String.join(" ", report.warnings())));
        }
        return findings.stream();
    }
}
