package dev.covey.master.membership;

import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.HostAlert;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.NodeStatus.State;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Writes each node's status from its heartbeats and rolls back abandoned joins. Keyed by node id.
 */
public final class MembershipController implements Controller {
    /** The controller's name, used to request a reconciliation. */
    public static final String NAME = "membership";

    /** Heartbeat timeout, equal to the delay before instances are rescheduled. */
    public static final Duration MAX_SILENCE = SingletonTimeouts.RESCHEDULED;

    private static final Duration CLOCK_ALARM = Duration.ofSeconds(60);
    private static final Duration CLOCK_WELL = Duration.ofSeconds(30);
    private static final Duration CLOCK_LOOK = Duration.ofSeconds(10);
    private static final String CLOCK_WARNING = "Its clock is ";

    private final NodeLiveness liveness;
    private final Predicate<String> inGroup;

    /**
     * Creates the controller.
     *
     * @param inGroup whether a node is in the Raft group, regardless of heartbeats
     */
    public MembershipController(NodeLiveness liveness, Predicate<String> inGroup) {
        this.liveness = liveness;
        this.inGroup = inGroup;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(Kind.NODE), ObservedNode.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.status(Kind.NODE),
                ControllerOutput.removal(Kind.NODE),
                ControllerOutput.removal(Kind.INBOUND),
                ControllerOutput.status(Kind.JOIN_STRING));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return view.ids(Kind.NODE);
    }

    @Override
    public Collection<String> touched(RowChange change, StoreView view) {
        return List.of(change.id());
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<Resource<NodeSpec, NodeStatus>> node = context.resources().get(Type.NODE, key);
        if (node.isEmpty() || state(node.get()) == State.REMOVED) {
            return ReconcilePlan.NOTHING;
        }
        Optional<NodeStatus> before = node.get().status();
        Optional<Long> heard = liveness.lastHeard(key);
        long silence = context.nanos() - heard.orElse(liveness.since());
        if (AbandonedJoinCleanup.isDue(node.get(), silence, context) && !inGroup.test(key)) {
            return AbandonedJoinCleanup.plan(node.get(), context);
        }
        State now = judge(before.map(NodeStatus::state), heard.isPresent(), silence);
        NodeStatus status = status(node.get(), now, context);
        TransactionBuilder builder = context.newTransaction();
        builder.status(node.get().key(), status);
        emitEvents(context, builder, node.get(), status);
        long left = Math.max(0, MAX_SILENCE.toNanos() - silence);
        Duration look = now == State.READY ? Duration.ofNanos(left) : MAX_SILENCE;
        return ReconcilePlan.of(
                        builder,
                        node.get().name() + " is " + EnumNames.of(now) + because(status.why()))
                .withRequeueAfter(look.compareTo(CLOCK_LOOK) < 0 ? look.plusMillis(1) : CLOCK_LOOK);
    }

    private static State state(Resource<NodeSpec, NodeStatus> node) {
        return node.status().map(NodeStatus::state).orElse(State.JOINING);
    }

    private static String because(String why) {
        return why.isEmpty() ? "" : ": " + why;
    }

    private static State judge(Optional<State> before, boolean heard, long silence) {
        boolean late = silence >= MAX_SILENCE.toNanos();
        if (heard) {
            return late ? State.LOST : State.READY;
        }
        State was = before.orElse(State.JOINING);
        return was == State.READY && late ? State.LOST : was;
    }

    private NodeStatus status(
            Resource<NodeSpec, NodeStatus> node, State now, ReconcileContext context) {
        Optional<NodeStatus> before = node.status();
        boolean same = before.filter(s -> s.state() == now).isPresent();
        Instant since = same ? before.get().since() : context.time();
        ObservedNode observed = ObservedNode.of(context.view(), node.id());
        List<String> warnings = new ArrayList<>(observed.warnings());
        // A pause is over when it is reported, so it only makes an event.
        observed.alerts().stream()
                .filter(alert -> alert.cause() != HostAlert.Cause.MACHINE_PAUSED)
                .forEach(alert -> warnings.add(alert.text()));
        clockWarning(node).ifPresent(warnings::add);
        return new NodeStatus(now, since, why(node.id(), now), observed.version(), warnings);
    }

    private String why(String node, State now) {
        return switch (now) {
            case JOINING -> waiting(node);
            case READY, REMOVED -> "";
            case LOST -> "Its agent has not been heard from for 12 seconds.";
        };
    }

    private String waiting(String node) {
        return inGroup.test(node)
                ? "Its agent has not been heard from yet."
                : ("The node was admitted but has not connected yet. It is removed after %d"
                                + " minutes.")
                        .formatted(AbandonedJoinCleanup.WITHIN.toMinutes());
    }

    /**
     * Returns the clock skew warning, with hysteresis and stable text so that drift causes no
     * churn.
     */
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
                .or(
                        () ->
                                Optional.of(
                                        CLOCK_WARNING
                                                + shown(ahead.get().abs())
                                                + " "
                                                + direction
                                                + " cluster time. Expiry dates are not affected."));
    }

    private static Optional<String> clockWarning(NodeStatus status) {
        return status.warnings().stream().filter(w -> w.startsWith(CLOCK_WARNING)).findFirst();
    }

    private static String shown(Duration time) {
        if (time.toDays() > 0) {
            return time.toDays() + " d";
        }
        return time.toHours() > 0 ? time.toHours() + " h" : time.toSeconds() + " s";
    }

    private static void emitEvents(
            ReconcileContext context,
            TransactionBuilder builder,
            Resource<NodeSpec, NodeStatus> node,
            NodeStatus now) {
        Optional<NodeStatus> before = node.status();
        boolean changed = before.filter(s -> s.state() == now.state()).isEmpty();
        String subject = node.key().toString();
        if (changed && now.state() == State.LOST) {
            String text = "Node '%s' is lost. %s".formatted(node.name(), now.why());
            context.event(builder, new EventSpec(Severity.ALARM, "node_lost", subject, text));
        } else if (changed && now.state() == State.READY) {
            String text = "Node '%s' is ready.".formatted(node.name());
            context.event(builder, new EventSpec(Severity.NOTICE, "node_ready", subject, text));
        }
        Optional<String> warning = clockWarning(now);
        if (warning.isPresent() && before.flatMap(MembershipController::clockWarning).isEmpty()) {
            String text = "Node '%s': %s".formatted(node.name(), warning.get());
            context.event(builder, new EventSpec(Severity.ALARM, "clock_offset", subject, text));
        }
    }
}
