package dev.covey.master.cluster.membership.ssh;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the SSH installation that an operation describes. Safe for use by many threads; blocks.
 *
 * @param bundle the package for servers; made when it is first asked for, which may take a minute
 * @param version of Covey in the package
 */
public record SshInstaller(PendingSshCredentials credentials, Supplier<PackageFile> bundle, String version) {

    /** The operation parameter with the server's host. */
    public static final String HOST = "host";

    /** The SSH port. */
    public static final String PORT = "port";

    /** The SSH user. */
    public static final String USER = "user";

    /** The expected host key fingerprint. */
    public static final String HOST_KEY = "hostKey";

    /** The name of the node or cluster; empty for the server's host name. */
    public static final String NAME = "name";

    /** The node's zone; empty for none. */
    public static final String ZONE = "zone";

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
        Map<String, String> given = context.spec().parameters();
        SshTarget target = new SshTarget(need(given, HOST), Integer.parseInt(need(given, PORT)), need(given, USER));
        PackageFile packageFile = bundle.get();
        return new InstallTarget(
                target, need(given, HOST_KEY), sshCredentials, packageFile.file(), packageFile.digest(), version);
    }

    /** Returns a required parameter. */
    static String need(Map<String, String> given, String name) {
        return Objects.requireNonNull(given.get(name), name);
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
