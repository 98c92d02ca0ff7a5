package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.operations.JobContext;

/** Gives the simulator the commands with which {@link MigrationJob} advances a migration. */
public final class MigrationSteps {

    /** The type of a migration's operation. */
    public static final String TYPE = MigrationJob.TYPE;

    private MigrationSteps() {}

    /** Returns the id of the instance that an operation migrates. */
    public static String instance(JobContext job) {
        return job.parameters(MigrationJob.Parameters.class).instance();
    }

    /** Returns the command that moves an operation's migration to a phase. The scheduler chooses the target. */
    public static Command advance(JobContext job, InstanceMigration.Phase phase) {
        return new AdvanceMigration(instance(job), job.operation(), phase, "");
    }
}
