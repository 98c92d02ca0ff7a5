package dev.covey.master.provision;

import dev.covey.master.control.operations.Job;
import dev.covey.master.control.operations.JobContext;
import dev.covey.model.Endpoint;
import dev.covey.model.NodeStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Carries out operations that bring a server into the cluster over SSH. */
public final class ConnectJob implements Job {

    /** The type of these operations. */
    public static final String TYPE = "node-connect";

    /** The parameter with the node's roles, with commas between them. */
    public static final String ROLES = "roles";

    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

    private final Ports ports;

    /**
     * What the job needs of the cluster.
     *
     * @param masters where a server must be able to reach masters
     */
    public record Ports(
            Installer installer,
            Supplier<List<Endpoint>> masters,
            Invitation invitation,
            Consumer<Duration> pause) {}

    /** Lets a server into the cluster. Safe for use by many threads; may block. */
    public interface Invitation {
        /** Makes a one-time join string for these roles. */
        String make(String roles);

        /** Makes a join string void and removes whatever node it let in. */
        void withdraw(String joinString);
    }

    /** A job with these ports. */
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

    /** Not: the credentials were in the memory of the master that is gone. */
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

    /** Else a node that never came would keep its name and address from the next attempt. */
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
