package dev.covey.master.guests.instances.status;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.VolumeHealthRule;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthFinding.Expectation;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What can be wrong with an instance. A service replaces its members, so it has their conditions, and decides itself
 * whether enough of them run. For one thread and one leader term.
 */
public final class InstanceHealthRule {
    private static final ConditionType DOWN = ConditionType.lasting("instance_down", Impact.FAULT);
    private static final ConditionType BLOCKED = ConditionType.of("instance_blocked", Impact.FAULT);

    /** Its worker has waited already. */
    private static final ConditionType HUNG = ConditionType.of("instance_hung", Impact.FAULT);

    private static final ConditionType OUT_OF_MEMORY = ConditionType.of("out_of_memory", Impact.FAULT);

    private final CrashLoops loops = new CrashLoops();

    private InstanceHealthRule() {}

    /** Returns the rule for instances. */
    public static HealthRule create() {
        var state = new InstanceHealthRule();
        HealthRule each = HealthRule.forEach(GuestKinds.WORKER_INSTANCE, state::inspect);
        return new HealthRule(each.kind(), context -> {
            state.loops.expire(context.time());
            return each.findings().apply(context);
        });
    }

    /** Returns the rows of the conditions that would explain why an instance does not serve. */
    public static Stream<String> explanations(Resource<? extends InstanceSpec, InstanceStatus> instance) {
        Key owner = instance.spec()
                .owner()
                .map(each -> new Key(CoreKinds.CLUSTER, each.cluster()))
                .orElse(instance.key());
        return Stream.concat(
                surroundings(instance),
                Stream.of(BLOCKED.row(instance.key()), HUNG.row(owner), OUT_OF_MEMORY.row(owner)));
    }

    private static Stream<String> surroundings(Resource<? extends InstanceSpec, InstanceStatus> instance) {
        return Stream.concat(
                instance.status().stream()
                        .flatMap(status -> Stream.of(status.node(), status.before()))
                        .flatMap(NodeHealthRule::explanations),
                instance.spec().onWorker().stream()
                        .flatMap(spec -> spec.options().volumes().stream())
                        .flatMap(mount -> VolumeHealthRule.explanations(mount.volume())));
    }

    /** Returns whether a status shows a failure, as opposed to an instance that runs or is on its way. */
    public static boolean hasFailed(InstanceStatus status, HealthContext context) {
        return switch (status.state()) {
            case FAILED, UNREACHABLE, BLOCKED -> !context.isRestarting(status.node());
            case PENDING -> status.node().isEmpty() && status.applied().isPresent();
            case RUNNING, STOPPED, MOVING -> false;
        };
    }

    /** Returns whether an instance is on a worker that can be asked for its log. */
    public static boolean hasLog(InstanceStatus status) {
        return !status.node().isEmpty() && status.state() != InstanceStatus.State.UNREACHABLE;
    }

    private Stream<HealthFinding> inspect(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, HealthContext context) {
        boolean orphaned = instance.spec()
                .owner()
                .filter(owner -> !context.resources().exists(CoreKinds.CLUSTER, owner.cluster()))
                .isPresent();
        if (instance.status().isEmpty() || orphaned) {
            return Stream.empty();
        }
        InstanceStatus status = instance.status().get();
        if (isBlocked(instance, status, context.resources())) {
            // It needs a decision, so it has an alarm of its own.
            return Stream.of(BLOCKED.on(instance, "Instance '%s' is blocked.".formatted(instance.name()))
                    .because(status.why()));
        }
        boolean alone =
                instance.spec().owner().filter(owner -> !owner.isBastion()).isEmpty();
        return Stream.concat(
                measured(instance, status, context),
                alone && instance.spec().running() ? down(instance, status, context).stream() : Stream.empty());
    }

    /** A volume that is blocked has a condition of its own. */
    private static boolean isBlocked(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus status, Resources resources) {
        return status.state() == InstanceStatus.State.BLOCKED
                || (status.state() == InstanceStatus.State.UNREACHABLE
                        && new OwnDiskData(resources, instance)
                                .whyNoFailover(status.node())
                                .equals(Optional.of(status.why())));
    }

    private Optional<HealthFinding> down(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus status, HealthContext context) {
        Optional<String> loop = loops.observe(instance, context.time());
        return expectation(status, context)
                .filter(expectation -> expectation == Expectation.NONE || loop.isEmpty())
                .or(() -> loop.map(_ -> Expectation.NONE))
                .map(expectation -> DOWN.on(instance, "Instance '%s' is not running.".formatted(instance.name()))
                        .because(loop.filter(_ -> status.state() != InstanceStatus.State.UNREACHABLE)
                                .orElse(status.why()))
                        .see(hasLog(status) ? "covey instance logs" : "covey instance explain")
                        .withExpectation(expectation)
                        .explainedBy(explanations(instance)));
    }

    /** Returns what accounts for an instance that should run and does not; empty if it is in order. */
    private static Optional<Expectation> expectation(InstanceStatus status, HealthContext context) {
        if (status.state() == InstanceStatus.State.RUNNING) {
            return Optional.empty();
        }
        if (context.isRestarting(status.node())) {
            return Optional.of(Expectation.INTERRUPTION);
        }
        if (status.state() == InstanceStatus.State.STOPPED) {
            // Its restart policy has left it stopped.
            return status.lastExit().filter(exit -> !exit.endedCleanly()).map(_ -> Expectation.NONE);
        }
        if (hasFailed(status, context)) {
            return Optional.of(Expectation.NONE);
        }
        boolean hasRun = !status.before().isEmpty()
                || status.lastExit().isPresent()
                || status.state() == InstanceStatus.State.MOVING;
        return Optional.of(hasRun ? Expectation.INTERRUPTION : Expectation.FIRST_START);
    }

    /** Finds what a worker measures in an instance that is running. */
    private static Stream<HealthFinding> measured(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus status, HealthContext context) {
        return context
                .metrics()
                .latest(status.node())
                .flatMap(node -> node.instance(instance.id()))
                .flatMap(NodeMetrics.InstanceMetrics::distress)
                .stream()
                .flatMap(distress -> {
                    Resource<?, ?> subject = instance.spec()
                            .owner()
                            .<Resource<?, ?>>flatMap(
                                    owner -> context.resources().get(CoreKinds.CLUSTER, owner.cluster()))
                            .orElse(instance);
                    String about = "instance '%s'".formatted(instance.name());
                    boolean migrates = InstanceMigration.active(
                                    context.resources().view(), instance.id())
                            .isPresent();
                    HealthFinding finding = switch (distress) {
                        case OUT_OF_MEMORY ->
                            OUT_OF_MEMORY
                                    .on(subject, "A process of %s was killed for lack of memory.".formatted(about))
                                    .because(memoryLimit(InstanceShape.size(context.resources(), instance.spec())))
                                    .withRemedy("Give it more memory, or let it use less.");
                        case BLOCKED_ON_DISK ->
                            HUNG.on(subject, "A process of %s hangs.".formatted(about))
                                    .because("It waits for a disk that does not answer.")
                                    .withRemedy(
                                            "On its worker, look for a frozen file system, and for errors in 'journalctl -k'.");
                        case PAUSED ->
                            HUNG.on(subject, "All processes of %s are paused.".formatted(about))
                                    .because("Another program on its worker has paused them.")
                                    .withRemedy("Resume them there, or restart the instance.");
                    };
                    return Stream.of(finding.withExpectation(migrates ? Expectation.INTERRUPTION : Expectation.NONE)
                            .explainedBy(surroundings(instance)));
                });
    }

    private static String memoryLimit(FlavorSpec size) {
        return size.memoryBytes() == 0
                ? "Its worker had no memory left, and the instance was furthest above its reservation."
                : "The instance has a limit of %d MiB.".formatted(size.memoryBytes() >> 20);
    }
}
