package dev.covey.node.process;

import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.master.cluster.deletion.DeletionRecord;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.node.agent.AgentComponent;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.context.NodeImageStore;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.directory.RetirementReason;
import dev.covey.node.program.HeapTrimmer;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.store.EtcdStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, monitors and stops a node's components: the agent and, on masters, the control plane. */
final class NodeProcess implements RunningNode {

    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final Duration STARTING_POLL = Duration.ofMillis(50);
    private static final Duration RUNNING_POLL = Duration.ofMillis(500);

    /** How often a starting node logs why it is not ready. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** How long a deleted cluster's masters stay up, so that linked clusters and late nodes notice. */
    private static final Duration DELETION_LINGER = Duration.ofSeconds(20);

    private final NodeContext context;
    private final NodeRoleManager manager;
    private final AgentComponent agent;
    private final AtomicReference<@Nullable Problem> ended = new AtomicReference<>();
    private final AtomicBoolean retired = new AtomicBoolean();
    private boolean lingering;

    NodeProcess(DataDirectory directory, NodeFile node, Path home) {
        SecretFile.delete(directory.ready());
        // A master finds the others in its database.
        if (!node.master() && !Files.exists(directory.masters())) {
            throw KnownMasters.missing(directory.masters());
        }
        Clock clock = Clock.system();
        IdGenerator ids = IdGenerator.secure();
        TaskRunner tasks = new TaskRunner("node");
        ClusterTimeEstimate time = new ClusterTimeEstimate(clock);
        // A wrong clock must not keep a worker from downloading images.
        InstantSource certificateTime = () -> time.recent(Duration.ofMinutes(1)).orElseGet(clock::instant);
        NodeKeyStore keyStore = new NodeKeyStore(directory, node, clock, ids);
        context = new NodeContext(
                directory,
                node,
                keyStore,
                clock,
                ids,
                tasks,
                new NodeImageStore(directory, certificateTime, tasks),
                time);
        try (CloseStack stack = new CloseStack()) {
            stack.add(tasks);
            MasterLinks links = stack.add(new MasterLinks(context));
            manager = stack.add(new NodeRoleManager(context, links, home, this::end));
            agent = stack.add(AgentComponent.start(context, links, manager, this::end));
            manager.attachAgent(agent);
            stack.keep();
        }
    }

    @Override
    public void stopCoreOnClose() {
        agent.stopCoreOnClose();
    }

    @Override
    public void depart(boolean withMachine) {
        agent.depart(withMachine);
    }

    /** Stops the node with a fatal error. */
    private void end(Problem why) {
        ended.compareAndSet(null, why);
    }

    @Override
    public void serve(Runnable whenReady, CountDownLatch end) {
        long asked = context.clock().nanos();
        boolean announced = false;
        HeapTrimmer heap = new HeapTrimmer();
        while (end.getCount() > 0 && !retired.get()) {
            poll();
            heap.trim();
            if (!announced && ready()) {
                announced = true;
                SecretFile.write(
                        context.directory().ready(), ProcessHandle.current().pid() + "\n");
                whenReady.run();
            } else if (!announced && context.clock().since(asked).compareTo(TIMEOUT) > 0) {
                asked = context.clock().nanos();
                LOG.warn("not ready yet, still trying: {}", missing());
            }
            await(end, announced ? RUNNING_POLL : STARTING_POLL);
        }
    }

    private static void await(CountDownLatch end, Duration timeout) {
        try {
            boolean _ = end.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns true once the agent is ready and the database, if any, has a leader. */
    private boolean ready() {
        return isLed() && agent.ready();
    }

    private boolean isLed() {
        return manager.store().map(NodeProcess::led).orElse(true);
    }

    private static boolean led(EtcdStore store) {
        LeadershipState state = store.leadership().leadershipState();
        return state.role() != LeadershipState.Role.NONE && state.leader().isPresent();
    }

    private String missing() {
        return isLed()
                ? agent.notReadyReason()
                : manager.store()
                        .flatMap(EtcdStore::failure)
                        .orElse("no master leads: is a majority of the masters running?");
    }

    private void linger(ClusterTombstone tombstone) {
        lingering = true;
        context.directory().markRetiring(RetirementReason.CLUSTER_DELETED, tombstone.notice());
        context.tasks().after(DELETION_LINGER, () -> retired.set(true));
    }

    private void poll() {
        manager.reconcile();
        if (!lingering) {
            manager.store()
                    .flatMap(store -> DeletionRecord.finished(store.view()))
                    .ifPresent(this::linger);
        }
        Problem why = ended.get();
        if (why != null && NodeRetirement.begin(context.directory(), why)) {
            retired.set(true);
        } else if (why != null) {
            throw new ProblemException(why);
        }
    }

    @Override
    public void close() {
        SecretFile.delete(context.directory().ready());
        manager.store().ifPresent(EtcdStore::resign);
        manager.closeProbes();
        agent.close();
        manager.close();
        context.tasks().close();
    }
}
