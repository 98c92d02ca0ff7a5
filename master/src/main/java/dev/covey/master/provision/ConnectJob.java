package dev.covey.master.provision;

import dev.covey.master.control.operations.Job;
import dev.covey.master.control.operations.JobContext;
import dev.covey.model.HostPort;
import dev.covey.model.NodeStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Installs Covey on a server over SSH and joins it to this cluster. */
public final class ConnectJob implements Job {

    /** The type of these operations. */
    public static final String TYPE = "node-connect";

    /** The parameter that holds the node's comma-separated roles. */
    public static final String ROLES = "roles";

    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

    private final Ports ports;

    /**
     * The job's dependencies.
     *
     * @param masters master addresses that the server must be able to reach
     */
    public record Ports(
            Installer installer,
            Supplier<List<HostPort>> masters,
            Invitation invitation,
            Consumer<Duration> pause) {}

    /** Issues and revokes join strings. Thread-safe; may block. */
    public interface Invitation {
        /** Creates a one-time join string for these roles. */
        String make(String roles);

        /** Revokes a join string and removes any node it admitted. */
        void withdraw(String joinString);
    }

    /** Creates the job. */
    public ConnectJob(Ports ports) {
        this.ports = ports;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return Stage.ofJoining();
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
            return ports.installer().run(context, progress -> joining(context, progress, invited));
        } catch (RuntimeException e) {
            withdraw(context, invited.get());
            throw e;
        }
    }

    /** Rolls back the join, freeing the node's name and address for a retry. */
    private void withdraw(JobContext context, String joinString) {
        try {
            if (!joinString.isEmpty()) {
                ports.invitation().withdraw(joinString);
            }
        } catch (ProblemException e) {
            context.log("could not remove the node: " + e.problem().message());
        }
    }

    private Joining joining(
            JobContext context, Progress progress, AtomicReference<String> invited) {
        Map<String, String> given = context.spec().parameters();
        return new Joining(
                Installer.need(given, Installer.HOST),
                given.getOrDefault(Installer.NAME, ""),
                given.getOrDefault(Installer.ZONE, ""),
                ports.masters().get(),
                () -> {
                    invited.set(ports.invitation().make(Installer.need(given, ROLES)));
                    return invited.get();
                },
                node -> ready(context, node),
                () -> ports.pause().accept(LOOK_AGAIN),
                progress);
    }

    private static boolean ready(JobContext context, String node) {
        return context.resources()
                .get(Type.NODE, node)
                .flatMap(n -> n.status())
                .filter(s -> s.state() == NodeStatus.State.READY)
                .isPresent();
    }
}
