package dev.covey.simulation;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.master.guests.migration.MigrationSteps;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.simulation.master.JobUnfinishedError;
import dev.covey.simulation.worker.SimulatedAgent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Migrates an instance with the real commands, while the copy itself takes no time. It is run again and again until the
 * migration has ended, and each run takes one step. For one thread.
 */
final class SimulatedMigrationJob implements OperationJob {

    /** How many runs the copy may take before the migration is given up. */
    private static final int MAX_RUNS = 30;

    private final SimulatedWorld world;
    private final Set<String> handedOver = new HashSet<>();
    private final Map<String, Integer> runs = new HashMap<>();

    SimulatedMigrationJob(SimulatedWorld world) {
        this.world = world;
    }

    @Override
    public String type() {
        return MigrationSteps.TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of();
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.step();
        Optional<InstanceMigration> own = InstanceMigration.of(
                        context.resources().view(), MigrationSteps.instance(context))
                .filter(migration -> migration.operation().equals(context.operation()));
        boolean overdue = runs.merge(context.operation(), 1, Integer::sum) > MAX_RUNS;
        InstanceMigration.Phase phase = own.map(InstanceMigration::phase).orElse(InstanceMigration.Phase.COPYING);
        if (phase == InstanceMigration.Phase.SUCCEEDED
                && InstanceMigration.ofOperation(context.resources().view(), context.operation()).values().stream()
                        .noneMatch(InstanceMigration::isActive)) {
            return "it has moved";
        }
        if (own.filter(migration -> !migration.isActive() && phase != InstanceMigration.Phase.SUCCEEDED)
                        .isPresent()
                || (overdue && phase == InstanceMigration.Phase.COPYING)) {
            throw new ProblemException(new Problem.Failed("migration_failed", "The migration was aborted."));
        }
        if (own.isEmpty()) {
            submit(context, InstanceMigration.Phase.COPYING);
        } else if (phase == InstanceMigration.Phase.COPYING && handOver(context, own.get())) {
            submit(context, InstanceMigration.Phase.COMMITTED);
        }
        throw new JobUnfinishedError();
    }

    private boolean handOver(JobContext context, InstanceMigration migration) {
        Optional<SimulatedAgent> source = world.group()
                .leader()
                .filter(master -> world.network().joined(master, migration.source()))
                .flatMap(_ -> world.machine(migration.source()))
                .flatMap(SimulatedMachine::agent);
        try {
            if (!handedOver.contains(context.operation())
                    && source.isPresent()
                    && source.get()
                            .volumes()
                            .handOver(
                                    InstanceMigration.ofOperation(
                                                    context.resources().view(), context.operation())
                                            .keySet(),
                                    migration.number())) {
                handedOver.add(context.operation());
            }
        } catch (InstanceException e) {
            throw new IllegalStateException(e);
        }
        return handedOver.contains(context.operation());
    }

    /** A refused or lost command is sent again by the next run. */
    private void submit(JobContext context, InstanceMigration.Phase phase) {
        String id = "%s %s %d".formatted(context.operation(), phase, runs.get(context.operation()));
        world.group()
                .leader()
                .flatMap(world::machine)
                .flatMap(SimulatedMachine::runningMaster)
                .ifPresent(active -> active.process().later(Duration.ZERO, () -> {
                    var _ = active.master()
                            .commands()
                            .run(
                                    new CommandActor("covey", AccessRole.ADMIN),
                                    new IdempotencyKey(id, id.getBytes(StandardCharsets.UTF_8)),
                                    MigrationSteps.advance(context, phase));
                }));
    }
}
