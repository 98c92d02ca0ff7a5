package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.control.JobRuns;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;

/**
 * Runs a command once in a new container of an elastic cluster. The result is that container.
 *
 * @param cluster id
 * @param command empty for a job's own command
 * @param input whether the caller sends it input
 */
public record StartRun(String cluster, List<String> command, boolean input) implements Command {
    private static final int MAX_RUNNING = 10;

    /** Creates a run without input. */
    public StartRun(String cluster, List<String> command) {
        this(cluster, command, false);
    }

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "run";
    }

    @Override
    public boolean isEssential() {
        return false;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        var found = resources.require(CoreKinds.CLUSTER, cluster);
        ElasticSpec spec = ElasticSpec.of(found.spec()).orElseThrow();
        if (!(spec.shape() instanceof WorkloadShape.Application)
                || InstanceShape.isMachine(resources, spec.member().onWorker().orElseThrow())) {
            throw CommandPreconditions.conflict(
                    "not_on_workers", "Only a service or a job with a container image can run a command.");
        }
        // A second copy of a database would open the files of the first.
        FieldChecks.require(
                spec.shape() instanceof WorkloadShape.Job || !command.isEmpty(),
                "command",
                "is required for a service.");
        if (spec.stopped()) {
            throw CommandPreconditions.conflict(
                    "stopped",
                    "The %s is stopped. Start it first.".formatted(spec.shape().noun()));
        }
        JobRuns runs = new JobRuns(found, resources, context.now());
        if (runs.running().size() >= MAX_RUNNING) {
            throw CommandPreconditions.conflict(
                    "too_many_runs",
                    "The %1$s is running %2$d commands already. See 'covey %1$s runs'."
                            .formatted(spec.shape().noun(), MAX_RUNNING));
        }
        var version = runs.releasedVersion()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "not_released",
                        "The %s's release command has not succeeded yet."
                                .formatted(spec.shape().noun())));
        TransactionBuilder builder = context.newTransaction().expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER));
        JobRun run = runs.start(
                context.ids().id(),
                JobRun.RunTrigger.REQUEST,
                input ? withOpenInput(version) : version,
                command,
                builder);
        return CommandPlan.of(builder, new Key(GuestKinds.INSTANCE, run.instance()), "name " + run.name());
    }

    private static ElasticState.Version withOpenInput(ElasticState.Version version) {
        WorkerInstanceSpec template = version.member().onWorker().orElseThrow();
        LaunchSettings setting = template.setting();
        return new ElasticState.Version(
                version.number(),
                template.withSetting(setting.withProcess(setting.process().withOpenStdin(true))));
    }

    /** Omits the command, which may hold secret values. */
    @Override
    public String toString() {
        return "StartRun[" + cluster + "]";
    }
}
