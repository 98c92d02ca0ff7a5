package dev.covey.master.provision;

import dev.covey.master.control.operations.JobContext;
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
public record Installer(Vault vault, Supplier<Parcel> bundle, String version) {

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
    public record Parcel(Path file, String digest) {}

    /** Runs the installation and returns the id of the new node or cluster. */
    String run(JobContext context, Function<Progress, Purpose> purpose) {
        Login login = vault.take(context.operation());
        Progress progress = new Telling(context);
        try (Ssh ssh = new Ssh()) {
            return new Installation(order(context, login), progress, purpose.apply(progress))
                    .run(ssh);
        }
    }

    private Order order(JobContext context, Login login) {
        Map<String, String> given = context.spec().parameters();
        Server server =
                new Server(
                        need(given, HOST), Integer.parseInt(need(given, PORT)), need(given, USER));
        Parcel parcel = bundle.get();
        return new Order(
                server, need(given, HOST_KEY), login, parcel.file(), parcel.digest(), version);
    }

    /** Returns a required parameter. */
    static String need(Map<String, String> given, String name) {
        return Objects.requireNonNull(given.get(name), name);
    }

    /** Forwards progress to the operation, and throws if the job must stop. */
    private record Telling(JobContext context) implements Progress {
        @Override
        public void started(Stage stage) {
            try {
                context.stage(stage.title());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ProblemException(
                        new Problem.Failed("interrupted", "This master is losing leadership."));
            }
        }

        @Override
        public void ended(Stage stage, String message) {
            context.log(message);
        }

        @Override
        public void log(String line) {
            context.log(line);
        }
    }
}
