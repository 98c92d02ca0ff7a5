package dev.covey.master.cluster.membership.ssh;

import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Installs Covey on a server over SSH and joins it to this cluster. */
public final class ConnectJob implements OperationJob {

    /** The type of these operations. */
    public static final String TYPE = "node-connect";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Dependencies dependencies;

    /**
     * The job's dependencies.
     *
     * @param masters master addresses that the server must be able to reach
     */
    public record Dependencies(
            SshInstaller installer,
            Supplier<List<HostPort>> masters,
            JoinStringSource source,
            Consumer<Duration> pause) {}

    /** Issues and revokes join strings. Thread-safe; may block. */
    public interface JoinStringSource {
        /** Creates a one-time join string for these roles and purposes, which are comma-separated. */
        String make(String roles, String purposes);

        /** Revokes a join string and removes any node it admitted. */
        void withdraw(String joinString);
    }

    /** Creates the job. */
    public ConnectJob(Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return InstallStage.forJoin();
    }

    /** Returns false: the SSH credentials exist only in this master's memory. */
    @Override
    public boolean resumable() {
        return false;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        AtomicReference<String> invited = new AtomicReference<>("");
        try {
            String node = dependencies.installer().run(context, progress -> joining(context, progress, invited));
            context.resources()
                    .get(CoreKinds.NODE, node)
                    .ifPresent(joined -> context.log("other nodes reach it at "
                            + joined.spec().bestLink().describe()));
            return node;
        } catch (RuntimeException e) {
            withdraw(context, invited.get());
            throw e;
        }
    }

    /** Rolls back the join, freeing the node's name and address for a retry. */
    private void withdraw(JobContext context, String joinString) {
        try {
            if (!joinString.isEmpty()) {
                dependencies.source().withdraw(joinString);
            }
        } catch (ProblemException e) {
            context.log("could not remove the node: " + e.problem().message());
        }
    }

    private RemoteJoin joining(JobContext context, InstallProgressListener progress, AtomicReference<String> invited) {
        var given = context.parameters(SshConnectHandler.Parameters.class);
        return new RemoteJoin(
                given.host(),
                given.name(),
                given.zone(),
                given.installPackages().orElse(true),
                dependencies.masters().get(),
                () -> {
                    invited.set(dependencies
                            .source()
                            .make(given.roles().orElseThrow(), given.purposes().orElseThrow()));
                    return invited.get();
                },
                node -> ready(context, node),
                () -> dependencies.pause().accept(POLL_INTERVAL),
                progress);
    }

    private static boolean ready(JobContext context, String node) {
        return context.resources()
                .get(CoreKinds.NODE, node)
                .flatMap(n -> n.status())
                .filter(s -> s.state() == NodeStatus.State.READY)
                .isPresent();
    }
}
