package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.MigrationRequest;
import dev.covey.wire.v1.NodeRequest;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Migrates an instance: has its worker copy it, then commits the switch. A failure or a cancellation before the commit
 * aborts the migration, and the instance keeps running on its source worker. The copy continues while the active master
 * changes.
 */
public record MigrationJob(NodeRequestBroker broker, JobCommandRunner commands, Clock clock, Consumer<Duration> pause)
        implements OperationJob {

    static final String TYPE = "instance-migrate";

    /** The ids of the instance and of the target, and the limits. A drain names only the instance. */
    @StoredAt("parameters/migration")
    record Parameters(
            String instance,
            Optional<String> node,
            Optional<Long> maxBytesPerSecond,
            Optional<Integer> maxPauseSeconds) {}

    /** In the order of {@link MigrationProgress.Stage}. */
    private static final List<String> STAGES =
            List.of("Prepare the target", "Copy the disks", "Copy the memory or the last changes", "Switch over");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return STAGES;
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        Optional<InstanceMigration> earlier = own(context);
        if (earlier.filter(MigrationJob::isCommitted).isPresent()) {
            return awaitEnd(context);
        }
        OptionalLong pausedSince;
        try (JobRequest source = attach(context)) {
            pausedSince = awaitHandOver(context, source);
            advance(context, InstanceMigration.Phase.COMMITTED);
        } catch (ProblemException e) {
            if (context.isSuspended()) {
                context.step(); // throws the problem that has the job resumed
            }
            advance(context, InstanceMigration.Phase.ABORTED);
            if (own(context).filter(MigrationJob::isCommitted).isPresent()) {
                return awaitEnd(context); // a commit with an unknown outcome has succeeded
            }
            throw e;
        }
        boolean running = context.resources()
                .require(GuestKinds.INSTANCE, asked(context).instance())
                .spec()
                .running();
        String result = awaitEnd(context);
        return running && pausedSince.isPresent()
                ? "%s, paused for at most %d ms"
                        .formatted(result, clock.since(pausedSince.getAsLong()).toMillis())
                : result;
    }

    /** Attaches to the copy that an earlier run has started, or else begins a migration. */
    private JobRequest attach(JobContext context) throws InterruptedException {
        Optional<InstanceMigration> earlier =
                own(context).filter(found -> found.phase() == InstanceMigration.Phase.COPYING);
        if (earlier.isPresent()) {
            try {
                return broker.resume(context, step(earlier.get()), earlier.get().source(), 0);
            } catch (ProblemException e) {
                if (!e.problem().code().equals(NodeRequestBroker.RESTARTED)) {
                    throw e;
                }
                advance(context, InstanceMigration.Phase.ABORTED);
            }
        }
        context.stage(STAGES.getFirst());
        advance(context, InstanceMigration.Phase.COPYING);
        InstanceMigration migration = own(context).orElseThrow();
        return broker.start(
                context,
                step(migration),
                migration.source(),
                NodeRequest.newBuilder()
                        .setInstance(asked(context).instance())
                        .setMigration(MigrationRequest.newBuilder()
                                .setNumber(migration.number())
                                .addAllCompanions(all(context).keySet().stream()
                                        .filter(id -> !id.equals(asked(context).instance()))
                                        .toList())
                                .setMaxBytesPerSecond(
                                        asked(context).maxBytesPerSecond().orElse(0L))
                                .setMaxPauseSeconds(
                                        asked(context).maxPauseSeconds().orElse(0))));
    }

    private static String step(InstanceMigration migration) {
        return "migration " + migration.number();
    }

    /**
     * Relays the source's progress until the hand-over. Returns when the instance paused, on the monotonic clock; empty
     * if the hand-over may have waited for a master.
     */
    private OptionalLong awaitHandOver(JobContext context, JobRequest source) throws InterruptedException {
        MigrationProgress progress = source.next().getMigration();
        while (progress.getStage() != MigrationProgress.Stage.HANDED_OVER) {
            context.stage(STAGES.get(Math.clamp(progress.getStageValue(), 0, STAGES.size() - 1)));
            context.log(progress.getText());
            progress = source.next().getMigration();
        }
        return context.isResumed() || source.wasInterrupted()
                ? OptionalLong.empty()
                : OptionalLong.of(clock.nanos()
                        - Duration.ofMillis(progress.getPausedMillis()).toNanos());
    }

    private static boolean isCommitted(InstanceMigration migration) {
        return EnumSet.range(InstanceMigration.Phase.COMMITTED, InstanceMigration.Phase.SUCCEEDED)
                .contains(migration.phase());
    }

    private static Parameters asked(JobContext context) {
        return context.parameters(Parameters.class);
    }

    /** A committed migration cannot be cancelled, so this ignores a cancellation. */
    private String awaitEnd(JobContext context) throws InterruptedException {
        context.scope().reportProgress(STAGES.getLast(), "");
        while (true) {
            Map<String, InstanceMigration> all = all(context);
            InstanceMigration migration = Optional.ofNullable(
                            all.get(asked(context).instance()))
                    .orElseThrow(() -> failed("The instance was deleted or migrated again."));
            var instance = context.resources()
                    .require(GuestKinds.INSTANCE, asked(context).instance());
            if (all.values().stream().noneMatch(InstanceMigration::isActive)) {
                return outcome(context.resources(), instance.name(), migration, all);
            }
            if (all.entrySet().stream()
                    .filter(each -> each.getValue().phase() == InstanceMigration.Phase.SWITCHED)
                    .flatMap(each -> context.resources().get(GuestKinds.INSTANCE, each.getKey()).stream())
                    .flatMap(member -> member.status().stream())
                    .anyMatch(status -> status.state() == InstanceStatus.State.UNREACHABLE)) {
                throw failed("The target stopped responding after the switch. The source keeps its copy"
                        + " until the target reports whether it has started the instance.");
            }
            if (context.scope().stopped() || Thread.currentThread().isInterrupted()) {
                context.scope().confirmNow();
            }
            pause.accept(POLL_INTERVAL);
        }
    }

    /** Returns the result of an ended migration, or throws why an instance does not run on the target. */
    private static String outcome(
            Resources resources, String name, InstanceMigration own, Map<String, InstanceMigration> all) {
        String target =
                resources.get(CoreKinds.NODE, own.target()).map(Resource::name).orElse("");
        if (own.phase() != InstanceMigration.Phase.SUCCEEDED) {
            throw failed("The migration was aborted. "
                    + all.values().stream()
                            .map(InstanceMigration::why)
                            .filter(why -> !why.isEmpty())
                            .findFirst()
                            .orElse(""));
        }
        all.forEach((id, migration) -> {
            if (!migration.why().isEmpty()) {
                throw failed("Instance '%s' has moved to '%s', but does not run there. %s"
                        .formatted(
                                resources
                                        .get(GuestKinds.INSTANCE, id)
                                        .map(Resource::name)
                                        .orElse(id),
                                target,
                                migration.why()));
            }
        });
        return all.size() == 1
                ? "instance %s on %s".formatted(name, target)
                : "instance %s and %d more on %s".formatted(name, all.size() - 1, target);
    }

    private static Map<String, InstanceMigration> all(JobContext context) {
        return InstanceMigration.ofOperation(context.resources().view(), context.operation());
    }

    private static ProblemException failed(String why) {
        return new ProblemException(new Problem.Failed("migration_failed", why.strip()));
    }

    private static Optional<InstanceMigration> own(JobContext context) {
        return InstanceMigration.of(context.resources().view(), asked(context).instance())
                .filter(migration -> migration.operation().equals(context.operation()));
    }

    /** The row's revision keeps a step from being taken for a repetition of an earlier one. */
    private void advance(JobContext context, InstanceMigration.Phase phase) throws InterruptedException {
        String instance = asked(context).instance();
        long revision = context.resources()
                .view()
                .get(InstanceMigration.PREFIX + instance)
                .map(StoreRow::modRevision)
                .orElse(0L);
        commands.run(
                context,
                phase + " " + revision,
                new AdvanceMigration(
                        instance,
                        context.operation(),
                        phase,
                        asked(context).node().orElse("")));
    }
}
