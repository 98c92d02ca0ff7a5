package dev.covey.node.agent;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.ServiceUnit;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out {@code covey cluster shutdown} on this node.
 *
 * @param stopWorkloads blocks until the instances have stopped and their volumes are replicated, and returns a sentence
 *     for each failure
 */
record ShutdownTask(HostPrograms programs, TaskRunner tasks, Supplier<List<String>> stopWorkloads) implements NodeTask {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownTask.class);

    /** Lets the masters record the operation's end, and its client read it. */
    private static final Duration POWER_OFF_DELAY = Duration.ofSeconds(5);

    /** How long a node without workloads waits for the other nodes, or for a master that has failed. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(30);

    @Override
    public int run(NodeRequest request, NodeReplyStream reply) throws IOException {
        requireOwnMachine();
        switch (request.getShutDown().getStep()) {
            case CHECK -> {}
            case STOP_WORKLOADS -> {
                reply.begun();
                tasks.after(LONGEST_WAIT, this::powerOff);
                List<String> failures = stopWorkloads.get();
                if (!failures.isEmpty()) {
                    throw new IOException(String.join(" ", failures));
                }
            }
            case POWER_OFF -> tasks.after(POWER_OFF_DELAY, this::powerOff);
            case UNRECOGNIZED -> throw new IOException("The worker runs an older version of Covey.");
        }
        return 0;
    }

    /** A node that was started by hand, as on a laptop or in the demo, does not own its machine. */
    static void requireOwnMachine() throws IOException {
        if (ServiceUnit.name().isEmpty()) {
            throw new IOException("Covey does not run as a systemd service there.");
        }
    }

    /** This is what 'systemctl poweroff' and 'systemctl reboot' do (systemctl(1)), but it needs no logind. */
    static void start(HostPrograms programs, String target) throws IOException {
        programs.output("systemctl", "start", target, "--job-mode=replace-irreversibly", "--no-block");
    }

    private void powerOff() {
        try {
            start(programs, "poweroff.target");
        } catch (IOException e) {
            LOG.error("cannot power off: {}", e.getMessage());
        }
    }
}
