package dev.covey.master.cluster.membership;

import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.NodeStatus.State;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes each node's status from its heartbeats and rolls back abandoned joins. Keyed by node id. */
public final class MembershipController implements Controller {
    /** The controller's name, used to request a reconciliation. */
    public static final String NAME = "membership";

    private static final Duration CLOCK_ALARM = Duration.ofSeconds(60);
    private static final Duration CLOCK_WELL = Duration.ofSeconds(30);
    private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MEMBER_CHECK_INTERVAL = Duration.ofSeconds(2);

    private final NodeLiveness liveness;
    private final Supplier<QuorumView> quorum;

    /**
     * Creates the controller.
     *
     * @param quorum the database's view of its members, regardless of heartbeats
     */
    public MembershipController(NodeLiveness liveness, Supplier<QuorumView> quorum) {
        this.liveness = liveness;
        this.quorum = quorum;
    }

    /** Returns how long a node that is not slow may be unresponsive. */
    public static Duration nodeTimeout(Resources resources) {
        return resources
                .ownCluster()
                .map(cluster -> cluster.spec().nodeTimeout())
                .orElse(OwnClusterSpec.DEFAULT_NODE_TIMEOUT);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.NODE), ObservedNode.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Stream.concat(
                        Stream.of(
                                ControllerOutput.status(CoreKinds.NODE),
                                ControllerOutput.removal(CoreKinds.NODE),
                                ControllerOutput.status(CoreKinds.JOIN_STRING)),
                        DeleteNode.PARTS.stream().map(ControllerOutput::removal))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(CoreKinds.NODE);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(change.id());
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<Resource<NodeSpec, NodeStatus>> node = context.resources().get(CoreKinds.NODE, key);
        if (node.isEmpty() || state(node.get()) == State.REMOVED) {
            return ReconcilePlan.NOTHING;
        }
        NodeCondition condition = condition(key, context);
        if (!condition.isReliable()) {
            return ReconcilePlan.later(MEMBER_CHECK_INTERVAL);
        }
        if (AbandonedJoinCleanup.isDue(node.get(), condition.silence().toNanos(), context)
                && condition.quorum().member(key).isEmpty()) {
            return AbandonedJoinCleanup.plan(node.get(), context);
        }
        Duration nodeTimeout = nodeTimeout(context.untrackedResources());
        NodeStatus status = status(node.get(), condition, nodeTimeout, context);
        TransactionBuilder builder = context.newTransaction();
        builder.status(node.get().key(), status);
        emitEvents(context, builder, node.get(), status);
        return ReconcilePlan.of(
                        builder, node.get().name() + " is " + EnumNames.of(status.state()) + because(status.why()))
                .withRequeueAfter(nextCheck(condition, nodeTimeout));
    }

    private NodeCondition condition(String node, ReconcileContext context) {
        QuorumView group = quorum.get();
        ObservedNode observed = ObservedNode.of(context.view(), node);
        // An agent that registers again and again without ever reporting must not prolong its absence.
        Optional<Long> heard =
                observed.absence().isPresent() ? liveness.lastTwoWayContact(node) : liveness.lastHeard(node);
        return new NodeCondition(
                node,
                heard.isPresent(),
                heard.isPresent() && liveness.lastTwoWayContact(node).isEmpty(),
                Duration.ofNanos(context.nanos() - heard.orElse(liveness.since())),
                liveness.isLate(node),
                observed.alerts(),
                observed.absence()
                        .map(_ ->
                                context.untrackedResources().failoverSettings().restartTimeout()),
                group,
                ObservedNode.of(context.untrackedView(), group.self()).alerts().stream()
                        .anyMatch(alert -> alert.cause() == HostAlert.Cause.CPU_STARVED));
    }

    /** Nothing announces a change in the database's view of a member, so that is polled. */
    private static Duration nextCheck(NodeCondition condition, Duration nodeTimeout) {
        Duration poll =
                condition.quorum().member(condition.node()).isPresent() ? MEMBER_CHECK_INTERVAL : CLOCK_CHECK_INTERVAL;
        return Stream.of(nodeTimeout, condition.timeout(nodeTimeout))
                .map(limit -> limit.minus(condition.silence()).plusMillis(1))
                .filter(left -> left.isPositive() && left.compareTo(poll) < 0)
                .findFirst()
                .orElse(poll);
    }

    private static State state(Resource<NodeSpec, NodeStatus> node) {
        return node.status().map(NodeStatus::state).orElse(State.JOINING);
    }

    private static String because(String why) {
        return why.isEmpty() ? "" : ": " + why;
    }

    private NodeStatus status(
            Resource<NodeSpec, NodeStatus> node,
            NodeCondition condition,
            Duration nodeTimeout,
            ReconcileContext context) {
        State now = condition.state(state(node), nodeTimeout);
        Optional<NodeStatus> before = node.status();
        boolean same = before.filter(s -> s.state() == now).isPresent();
        Instant since = same ? before.get().since() : context.time();
        ObservedNode observed = ObservedNode.of(context.view(), node.id());
        List<String> warnings = new ArrayList<>(observed.warnings());
        // Slowness is in "why".
        observed.alerts().stream()
                .filter(alert -> !alert.cause().isOver())
                .filter(alert -> !alert.cause().slowsNode())
                .forEach(alert -> warnings.add(alert.text()));
        clockWarning(node).ifPresent(warnings::add);
        String why = switch (now) {
            case JOINING -> waiting(condition);
            case READY ->
                condition.slowness(before.flatMap(NodeStatus::slowness).orElse(""), nodeTimeout);
            case RESTARTING -> describe(observed.absence().orElseThrow());
            case LOST -> same ? before.get().why() : whyLost(condition);
            case REMOVED -> "";
        };
        return new NodeStatus(
                now,
                since,
                why,
                observed.version(),
                warnings,
                observed.absence().filter(_ -> now == State.RESTARTING));
    }

    private static String describe(PlannedAbsence absence) {
        return switch (absence) {
            case AGENT_RESTART -> "Its agent was stopped or restarted. Its workloads keep running.";
            case AGENT_STOP ->
                "Its agent was stopped with its inbounds and load balancers. Its instances keep running.";
            case EVACUATION -> "Its machine is about to reboot or power off.";
            case SHUTDOWN -> "Its machine reboots or powers off.";
        };
    }

    private static String whyLost(NodeCondition condition) {
        return condition.restartTimeout().isPresent()
                ? "It announced a restart, but has not returned in time."
                : "Its agent no longer reports.";
    }

    private static String waiting(NodeCondition condition) {
        return condition.quorum().member(condition.node()).isPresent()
                ? "Its agent has not been heard from yet."
                : ("The node was admitted but has not connected yet. It is removed after %d" + " minutes.")
                        .formatted(AbandonedJoinCleanup.WITHIN.toMinutes());
    }

    /** Returns the clock skew warning, with hysteresis and stable text so that drift causes no churn. */
    private Optional<String> clockWarning(Resource<NodeSpec, NodeStatus> node) {
        Optional<String> before = node.status().flatMap(MembershipController::clockWarning);
        Optional<Duration> ahead = liveness.clockOffset(node.id());
        if (ahead.isEmpty()) {
            return before;
        }
        Duration most = before.isPresent() ? CLOCK_WELL : CLOCK_ALARM;
        if (ahead.get().abs().compareTo(most) < 0) {
            return Optional.empty();
        }
        String direction = ahead.get().isNegative() ? "behind" : "ahead of";
        return before.filter(b -> b.contains(direction))
                .or(() -> Optional.of(ObservedNode.CLOCK_WARNING
                        + shown(ahead.get().abs())
                        + " "
                        + direction
                        + " cluster time. Expiry dates follow cluster time."));
    }

    private static Optional<String> clockWarning(NodeStatus status) {
        return status.warnings().stream()
                .filter(w -> w.startsWith(ObservedNode.CLOCK_WARNING))
                .findFirst();
    }

    private static String shown(Duration time) {
        if (time.toDays() > 0) {
            return time.toDays() + " d";
        }
        return time.toHours() > 0 ? time.toHours() + " h" : time.toSeconds() + " s";
    }

    /** The loss of a node is a condition, which has events of its own. */
    private static void emitEvents(
            ReconcileContext context, TransactionBuilder builder, Resource<NodeSpec, NodeStatus> node, NodeStatus now) {
        String subject = node.key().toString();
        if (state(node) != State.RESTARTING && now.state() == State.RESTARTING) {
            String text = "Node '%s' is restarting. %s".formatted(node.name(), now.why());
            context.event(builder, new EventSpec(Severity.NOTICE, "node_restarting", subject, text));
        } else if (state(node) != State.READY && now.state() == State.READY) {
            String text = "Node '%s' is ready.".formatted(node.name());
            context.event(builder, new EventSpec(Severity.NOTICE, "node_ready", subject, text));
        }
    }
}
