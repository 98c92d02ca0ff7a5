package dev.covey.simulation.console;

import dev.covey.master.cluster.backups.ArchiveName;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.simulation.master.JobUnfinishedError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Stands in for the master swap and the jobs of the console's settings. They run under the simulation's lock. */
final class MaintenanceJobs {

    private MaintenanceJobs() {}

    static List<OperationJob> all() {
        return List.of(
                new Job(BackupSchedule.OPERATION, MaintenanceJobs::backUp),
                new Job(OperationSpec.MASTER_SWAP, MaintenanceJobs::runUntilCancelled),
                new Job("upgrade", MaintenanceJobs::runUntilCancelled),
                new Job(AcmeSettings.OPERATION, MaintenanceJobs::runUntilCancelled),
                new Job(OperationSpec.CLUSTER_DELETE, MaintenanceJobs::runUntilCancelled));
    }

    /** Writes 2,400 zero bytes under a backup's name. The destination must be an existing directory. */
    private static String backUp(JobContext context) {
        var operation = context.resources().require(CoreKinds.OPERATION, context.operation());
        String cluster = context.resources().needOwnCluster().id();
        String name = ArchiveName.of(cluster, operation.meta().createdAt()).toString();
        try {
            Files.write(Path.of(context.spec().subject(), name), new byte[2400]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return name;
    }

    private static String runUntilCancelled(JobContext context) {
        throw new JobUnfinishedError();
    }

    private record Job(String type, Function<JobContext, String> work) implements OperationJob {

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
            return work.apply(context);
        }
    }
}
