package dev.covey.master.cluster.membership.ssh;

import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the SSH installation that an operation describes. Safe for use by many threads; blocks.
 *
 * @param bundle the package for servers; made when it is first asked for, which may take a minute
 * @param version of Covey in the package
 */
public record SshInstaller(PendingSshCredentials credentials, Supplier<PackageFile> bundle, String version) {

    /**
     * The package for servers.
     *
     * @param digest SHA-256, hex
     */
    public record PackageFile(Path file, String digest) {}

    /** Runs the installation and returns the id of the new node or cluster. */
    String run(JobContext context, Function<InstallProgressListener, PostInstallAction> purpose) {
        SshCredentials sshCredentials = credentials.take(context.operation());
        InstallProgressListener progress = new OperationReporter(context);
        try (SshConnector ssh = new SshConnector()) {
            return new InstallSteps(order(context, sshCredentials), progress, purpose.apply(progress)).run(ssh);
        }
    }

    private InstallTarget order(JobContext context, SshCredentials sshCredentials) {
        var given = context.parameters(SshConnectHandler.Parameters.class);
        SshTarget target = new SshTarget(given.host(), given.port(), given.user());
        PackageFile packageFile = bundle.get();
        return new InstallTarget(
                target, given.hostKey(), sshCredentials, packageFile.file(), packageFile.digest(), version);
    }

    /** Forwards progress to the operation, and throws if the job must stop. */
    private record OperationReporter(JobContext context) implements InstallProgressListener {
        @Override
        public void started(InstallStage stage) {
            try {
                context.stage(stage.title());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ProblemException(new Problem.Failed("interrupted", "This master is losing leadership."));
            }
        }

        @Override
        public void ended(InstallStage stage, String message) {
            context.log(message);
        }

        @Override
        public void log(String line) {
            context.log(line);
        }
    }
}
