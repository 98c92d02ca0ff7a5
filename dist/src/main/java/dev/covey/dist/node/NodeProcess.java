package dev.covey.dist.node;

import dev.covey.dist.directory.DataDirectory;
import dev.covey.dist.directory.NodeFile;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.store.EtcdStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, monitors and stops a node's components: the agent and, on masters, the control plane. */
final class NodeProcess implements RunningNode {

    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

    /** How often a starting node logs why it is not ready. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Surroundings around;
    private final Mastership mastership;
    private final AgentPart agent;
    private final AtomicReference<@Nullable Problem> ended = new AtomicReference<>();

    NodeProcess(DataDirectory directory, NodeFile node, Path home) {
        SecretFile.delete(directory.ready());
        Clock clock = Clock.system();
        IdGenerator ids = IdGenerator.secure();
        TaskRunner tasks = new TaskRunner("node");
        Identity identity = new Identity(directory, node, clock, ids);
        around =
                new Surroundings(
                        directory,
                        node,
                        identity,
                        clock,
                        ids,
                        tasks,
                        new Images(directory, clock, tasks));
        try (Closing closing = new Closing()) {
            closing.add(tasks);
            Links links = closing.add(new Links(around));
            mastership = closing.add(new Mastership(around, links, home, this::end));
            agent = closing.add(AgentPart.start(around, links, mastership, this::end));
            mastership.accompany(agent);
            closing.keep();
        }
    }

    @Override
    public void stopCoreOnClose() {
        agent.stopCoreOnClose();
    }

    /** Stops the node with a fatal error. */
    private void end(Problem why) {
        ended.compareAndSet(null, why);
    }

    @Override
    public void serve(Runnable whenReady, CountDownLatch end) {
        long asked = around.clock().nanos();
        boolean told = false;
        while (end.getCount() > 0) {
            look();
            if (!told && ready()) {
                told = true;
                SecretFile.write(around.directory().ready(), ProcessHandle.current().pid() + "\n");
                whenReady.run();
            } else if (!told && around.clock().since(asked).compareTo(PATIENCE) > 0) {
                asked = around.clock().nanos();
                LOG.warn("not ready yet, still trying: {}", missing());
            }
            TaskRunner.pause(LOOK_AGAIN);
        }
    }

    /** Returns true once the agent is ready and the database, if any, has a leader. */
    private boolean ready() {
        return isLed() && agent.ready();
    }

    private boolean isLed() {
        return mastership.store().map(NodeProcess::led).orElse(true);
    }

    private static boolean led(EtcdStore store) {
        LeadershipState state = store.leadership().leadershipState();
        return state.role() != LeadershipState.Role.NONE && state.leader().isPresent();
    }

    private String missing() {
        return isLed()
                ? agent.why()
                : mastership
                        .store()
                        .flatMap(EtcdStore::trouble)
                        .orElse("no master leads: is a majority of the masters running?");
    }

    private void look() {
        mastership.look();
        Problem why = ended.get();
        if (why != null) {
            throw new ProblemException(why);
        }
    }

    @Override
    public void close() {
        SecretFile.delete(around.directory().ready());
        mastership.store().ifPresent(EtcdStore::resign);
        mastership.closeProbes();
        agent.close();
        mastership.close();
        around.tasks().close();
    }
}
