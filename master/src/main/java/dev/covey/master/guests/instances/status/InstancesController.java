package dev.covey.master.guests.instances.status;

import static java.util.stream.Collectors.toSet;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.ObservedCopies;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.ReplicaLagTracker;
import dev.covey.master.guests.placement.VolumeDecision;
import dev.covey.master.guests.placement.VolumeStatusPlanner;
import dev.covey.master.guests.scheduler.SpreadPlacer;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.claims.HostUsage;
import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.InstanceStatus.State;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Schedules instances and their volumes onto workers and writes their status. Uses a single key, because instances
 * compete for capacity.
 */
public final class InstancesController implements Controller {

    /** The controller's name, used to request a reconciliation. */
    public static final String NAME = "instances";

    /** The controller's only key. */
    public static final String ALL = "all";

    /** Ends a transaction early enough for one more instance with all its volumes to fit. */
    private static final int MAX_CONDITIONS = 79;

    /** Poll interval while an instance moves; neither leases nor operations wake the controller. */
    private static final Duration MOVING = Duration.ofSeconds(1);

    /** Poll interval while an instance is failing. */
    private static final Duration FAILING = Duration.ofSeconds(10);

    private final NodeLiveness liveness;
    private final MigrationPolicy migrations;
    private final LeaseRevocationTracker tracker = new LeaseRevocationTracker();
    private final StartFailureTracker failures = new StartFailureTracker();
    private final ReplicaLagTracker lag = new ReplicaLagTracker();
    private final Map<String, Long> cutOff = new HashMap<>();

    /** Creates a controller that detects lost workers by their heartbeats. */
    public InstancesController(NodeLiveness liveness, MigrationPolicy migrations) {
        this.migrations = migrations;
        this.liveness = liveness;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.specPrefix(GuestKinds.FLAVOR),
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.NODE),
                ObservedNode.PREFIX,
                HostUsage.PREFIX,
                RecordedLease.PREFIX,
                ObservedInstance.PREFIX,
                ObservedBalancer.PREFIX,
                ObservedStack.PREFIX,
                Key.specPrefix(GuestKinds.VOLUME),
                Key.specPrefix(GuestKinds.POOL),
                Key.specPrefix(CoreKinds.TRASH),
                ObservedVolume.PREFIX,
                ObservedVolume.REPLICA_PREFIX,
                ObservedCopies.PREFIX,
                VolumeDecision.PREFIX,
                ObservedDisks.PREFIX,
                OwnDiskSearch.CHOICE_PREFIX,
                InstanceMigration.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.status(GuestKinds.INSTANCE),
                ControllerOutput.update(GuestKinds.INSTANCE),
                ControllerOutput.rows(Key.specPrefix(GuestKinds.VOLUME)),
                ControllerOutput.creation(CoreKinds.TRASH),
                ControllerOutput.rows(TrashRows.PREFIX),
                ControllerOutput.rows(VolumeDecision.PREFIX),
                ControllerOutput.rows(OwnDiskSearch.CHOICE_PREFIX),
                ControllerOutput.rows(InstanceMigration.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(ALL);
    }

    /** Of the trash, only an emptied entry matters, whose volumes are then erased. */
    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        boolean idle = change.key().startsWith(Key.specPrefix(CoreKinds.TRASH))
                && resources.exists(CoreKinds.TRASH, change.id());
        return idle ? List.of() : List.of(EVERY_KEY);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        // Only this controller places instances and each write has a condition on its own row, so
        // thousands of rows can be read without conditions.
        Resources resources = context.untrackedResources();
        List<Resource<InstanceSpec, InstanceStatus>> all = resources.list(GuestKinds.INSTANCE);
        if (all.isEmpty()
                && resources.view().ids(GuestKinds.VOLUME).isEmpty()
                && resources.view().list(VolumeDecision.PREFIX).isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        WorkerSilenceTracker silence = new WorkerSilenceTracker(liveness, resources.view(), context.nanos());
        WorkerInventory workers = new WorkerInventory(resources, silence::isSilent);
        SpreadPlacer placer = new SpreadPlacer(resources, workers);

        InstanceRescheduler rescheduler = new InstanceRescheduler(
                resources,
                silence,
                new ZoneOutageDetector(resources, silence, context.time(), cutOff),
                tracker,
                failures,
                workers,
                placer,
                context.time());
        TransactionBuilder builder = context.newTransaction();
        VolumeStatusPlanner volumes = new VolumeStatusPlanner(resources, context, builder, lag, rescheduler);
        var planner = new InstanceStatusPlanner(
                rescheduler, migrations, volumes, new OwnDiskSearch(resources), builder, context);
        Set<String> watched = new HashSet<>();
        boolean migrating = false;
        Set<String> moving = new HashSet<>();
        int changed = 0;
        List<InstanceSpec> placed = new ArrayList<>();
        for (Resource<InstanceSpec, InstanceStatus> instance : all) {
            migrating |=
                    InstanceMigration.active(resources.view(), instance.id()).isPresent();
            InstanceStatus status = planner.plan(instance);
            if (moves(instance.spec()) && !status.node().isEmpty()) {
                watched.add(status.node());
            }
            if (status.state() == State.MOVING) {
                moving.add(instance.id());
            }
            if (!instance.status().equals(Optional.of(status))) {
                changed++;
                if (!status.node()
                        .equals(instance.status().map(InstanceStatus::node).orElse(""))) {
                    placed.add(instance.spec());
                }
                builder.status(instance.key(), status);
                emitEvents(context, builder, instance, status);
            }
            if (isFull(builder)) {
                break;
            }
        }
        guardPlacements(builder, placed);
        volumes.planOthers(() -> !isFull(builder));
        if (isFull(builder)) {
            return ReconcilePlan.of(builder, "some instances").withRequeueAfter(Duration.ofMillis(1));
        }
        tracker.keepOnly(moving);
        failures.keepOnly(all.stream().map(Resource::id).collect(toSet()), context.nanos());
        return withRecheck(
                ReconcilePlan.of(builder, changed + " instances"),
                migrating || !moving.isEmpty(),
                Stream.concat(watched.stream().map(silence::next), volumes.finish().stream()));
    }

    private static boolean isFull(TransactionBuilder builder) {
        return builder.conditions().size() >= MAX_CONDITIONS;
    }

    /** Schedules the next pass, since missed heartbeats cause no store change. */
    private ReconcilePlan withRecheck(ReconcilePlan plan, boolean moving, Stream<Duration> due) {
        if (moving) {
            return plan.withRequeueAfter(MOVING);
        }
        return Stream.concat(due, failures.isEmpty() ? Stream.empty() : Stream.of(FAILING))
                .min(Comparator.naturalOrder())
                .map(plan::withRequeueAfter)
                .orElse(plan);
    }

    private static boolean moves(InstanceSpec instance) {
        return instance instanceof WorkerInstanceSpec container
                && container.kind().moves();
    }

    private static void emitEvents(
            ReconcileContext context,
            TransactionBuilder builder,
            Resource<InstanceSpec, InstanceStatus> instance,
            InstanceStatus now) {
        Optional<String> before = instance.status().map(InstanceStatus::node);
        if (before.filter(node -> !node.isEmpty() && !node.equals(now.node())).isPresent()) {
            boolean lost = now.why().isEmpty();
            String text = "Instance '%s' was rescheduled to another worker%s"
                    .formatted(instance.name(), lost ? ": its own stopped responding." : ". " + now.why());
            EventSpec.Severity severity = lost ? EventSpec.Severity.WARNING : EventSpec.Severity.NOTICE;
            context.event(
                    builder,
                    new EventSpec(severity, "instance_moved", instance.key().toString(), text));
        }
        failure(instance, now)
                .filter(event -> event.severity() == EventSpec.Severity.NOTICE
                        || (now.state() != State.FAILED
                                && now.lastExit()
                                        .filter(InstanceExit::isCausedByWorker)
                                        .isPresent())
                        || !RepeatedExits.isKnown(event, instance, context.untrackedResources(), context.time()))
                .ifPresent(event -> context.event(builder, event));
    }

    /** Returns the event about a run that has ended, or a start that has failed. */
    private static Optional<EventSpec> failure(Resource<InstanceSpec, InstanceStatus> instance, InstanceStatus now) {
        String subject = instance.key().toString();
        if (now.state() == State.FAILED
                && instance.status().filter(old -> old.state() == State.FAILED).isEmpty()) {
            String text = "Instance '%s' is not running. %s".formatted(instance.name(), now.why());
            return Optional.of(new EventSpec(EventSpec.Severity.WARNING, "instance_failed", subject, text.strip()));
        }
        return now.lastExit()
                .filter(_ -> !now.lastExit().equals(instance.status().flatMap(InstanceStatus::lastExit)))
                .map(exit -> new EventSpec(
                        exit.endedCleanly() ? EventSpec.Severity.NOTICE : EventSpec.Severity.WARNING,
                        "instance_exited",
                        subject,
                        "Instance '%s' has ended. %s".formatted(instance.name(), exit.message())));
    }

    private static void guardPlacements(TransactionBuilder builder, List<InstanceSpec> placed) {
        if (!placed.isEmpty()) {
            builder.expectUnchanged(Key.specPrefix(CoreKinds.NODE)); // no worker loses its purpose meanwhile
        }
        // Except for host ports, those of an elastic cluster's instances are allocated so that nobody else has them.
        if (placed.stream()
                .flatMap(spec -> spec.onWorker().stream())
                .anyMatch(spec ->
                        !(spec.owner().isEmpty() ? spec.ports() : spec.options().hostPorts()).isEmpty())) {
            builder.expectUnchanged(Key.specPrefix(ElasticKinds.LOAD_BALANCER))
                    .expectUnchanged(Key.specPrefix(VpnKinds.INBOUND));
        }
    }
}
