package dev.covey.node.process;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.node.agent.AgentComponent;
import dev.covey.node.agent.NodeRoles;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.master.MasterComponent;
import dev.covey.node.member.EpochWatch;
import dev.covey.node.member.MemberComponent;
import dev.covey.node.member.StoreComponent;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.node.worker.WorkerCertificates;
import dev.covey.node.worker.WorkerHttpsPort;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.EtcdStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops this node's master component when the node's role changes. The node becomes a master, or a plain
 * worker, while its agent keeps working. A witness is always a database member and never a master.
 * {@link #onRoleAssigned}, {@link #needsMasterKeys} and the notice that the database has ended may come from any
 * thread. All other methods are for one thread.
 */
final class NodeRoleManager implements NodeRoles, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRoleManager.class);

    /** The delay between attempts to become a master. */
    private static final Duration AGAIN = Duration.ofSeconds(10);

    /** The role that the active master last assigned. */
    private enum AssignedRole {
        UNKNOWN,
        MASTER,
        MEMBER_STILL,
        WORKER
    }

    private final NodeKeyStore keyStore;
    private final MasterLinks links;
    private final Path home;
    private final Consumer<Problem> end;

    private volatile AssignedRole role = AssignedRole.UNKNOWN;
    private volatile Consumer<List<String>> warningListener = _ -> {};
    private volatile Consumer<List<HostAlert>> alertListener = _ -> {};
    private NodeContext context;
    private Optional<AgentComponent> agent = Optional.empty();
    private List<String> storeWarnings = List.of();
    private volatile Optional<MemberComponent> part = Optional.empty();
    private Optional<WorkerHttpsPort> workerPort = Optional.empty();
    private Optional<TaskRunner> tasks = Optional.empty();

    private List<String> portWarnings = List.of();
    private long notBefore;

    /**
     * Starts the master or witness components if this node has that role.
     *
     * @param end receives the error that forces the node to stop
     */
    NodeRoleManager(NodeContext context, MasterLinks links, Path home, Consumer<Problem> end) {
        this.context = context;
        this.keyStore = context.store();
        this.links = links;
        this.home = home;
        this.end = end;
        this.notBefore = context.clock().nanos();

        if (context.node().mayVote()) {
            start();
        } else {
            eraseMasterData();
        }
    }

    /** Attaches the running agent and, except on masters, starts the health endpoints. */
    void attachAgent(AgentComponent running) {
        agent = Optional.of(running);
        if (!context.node().master()) {
            openWorkerPort();
        }
    }

    @Override
    public void onWarnings(Consumer<List<String>> listener) {
        warningListener = listener;
    }

    @Override
    public void onAlerts(Consumer<List<HostAlert>> listener) {
        alertListener = listener;
    }

    @Override
    public void onRoleAssigned(boolean master, boolean member) {
        AssignedRole other = member ? AssignedRole.MEMBER_STILL : AssignedRole.WORKER;
        role = master ? AssignedRole.MASTER : other;
    }

    /** Returns true if this node should be a master. */
    boolean shouldBeMaster() {
        return role == AssignedRole.MASTER;
    }

    @Override
    public boolean needsMasterKeys() {
        return shouldBeMaster()
                && (!keyStore.holdsMasterKeys()
                        || store().filter(EtcdStore::areKeysOutdated).isPresent());
    }

    /** Applies the assigned role. Blocks while the master components start or stop. */
    void reconcile() {
        reportStoreWarnings();
        reportPorts();
        if (part.isEmpty()) {
            // A master or witness already has a database, which must never be overwritten.
            boolean becomes = shouldBeMaster() && !context.node().mayVote();
            if (becomes && context.store().holdsMasterKeys() && isDue()) {
                promote();
            }
        } else if (role == AssignedRole.WORKER && context.node().master()) {
            demote();
        }
    }

    /** A damaged copy is replaced and forged rows are deleted without help, but operators must hear of both. */
    private void reportStoreWarnings() {
        alertListener.accept(
                store()
                        .flatMap(EtcdStore::forgeries)
                        .map(text -> new HostAlert(HostAlert.Cause.FORGED_ROWS, text))
                        .stream()
                        .toList());
        List<String> now =
                store().flatMap(EtcdStore::damage).map(why -> "Its copy of the database is unusable: " + why).stream()
                        .toList();
        if (!now.equals(storeWarnings)) {
            storeWarnings = now;
            warningListener.accept(now);
        }
    }

    private void reportPorts() {
        List<String> now = Stream.concat(
                        part.stream().flatMap(member -> member.warnings().stream()),
                        workerPort.stream().flatMap(port -> port.warnings().stream()))
                .toList();
        if (agent.isPresent() && !now.equals(portWarnings)) {
            portWarnings = now;
            agent.get().warn("ports", now);
        }
    }

    private boolean isDue() {
        return context.clock().nanos() - notBefore >= 0;
    }

    private void promote() {
        LOG.info("this node becomes a master");
        Set<NodeRole> roles = new HashSet<>(context.node().roles());
        roles.add(NodeRole.MASTER);
        NodeFile before = context.node();
        closeProbes();
        try {
            List<String> faults = PreflightChecks.freeSpace(context.directory().root());
            if (!faults.isEmpty()) {
                throw new ProblemException(new Problem.Conflict("preflight_failed", String.join(" ", faults)));
            }
            // Data left from an earlier period as a master must not vote.
            context.directory().eraseMaster();
            WorkerHttpsPort.deleteCopies(context);
            become(before.with(roles));
            start();
            warningListener.accept(List.of());
        } catch (ProblemException e) {
            LOG.error("this node cannot become a master: {}", e.problem().message());
            warningListener.accept(
                    List.of("It cannot become a master. " + e.problem().message()));
            notBefore = context.clock().nanos() + AGAIN.toNanos();
            become(before);
            openWorkerPort();
        }
    }

    private void demote() {
        LOG.info("this node is no longer a master");
        store().ifPresent(store -> WorkerCertificates.inherit(context, store.view()));
        WorkerHttpsPort.markFormerMaster(context);
        stop();
        Set<NodeRole> roles = new HashSet<>(context.node().roles());
        roles.remove(NodeRole.MASTER);
        roles.add(NodeRole.WORKER);
        become(context.node().with(roles));
        eraseMasterData();
        openWorkerPort();
    }

    private void openWorkerPort() {
        workerPort = agent.map(running -> new WorkerHttpsPort(context, links, running));
    }

    /** Erases the database and keys that only masters may hold. */
    private void eraseMasterData() {
        context.directory().eraseMaster();
        context.store().forgetMasterKeys();
    }

    /** Persists the role first, so that the node restarts in it after a crash. */
    private void become(NodeFile node) {
        context.directory().write(node);
        context = context.with(node, context.tasks());
    }

    private void start() {

        TaskRunner own = new TaskRunner("master");
        try {
            MemberComponent started = member(context.with(context.node(), own));
            CompletionStage<Void> _ = started.store().ended().thenAccept(end);
            EpochWatch.start(context.with(context.node(), own), started.store(), end);
            part = Optional.of(started);
            tasks = Optional.of(own);
        } catch (RuntimeException e) {
            own.close();
            throw e;
        }
    }

    private MemberComponent member(NodeContext of) {
        return of.node().witness() ? new StoreComponent(of, links) : MasterComponent.start(of, links, home);
    }

    private void stop() {
        part.ifPresent(MemberComponent::close);
        tasks.ifPresent(TaskRunner::close);
        part = Optional.empty();
        tasks = Optional.empty();
    }

    @Override
    public Optional<EtcdStore> store() {
        return part.map(MemberComponent::store);
    }

    /** Stops the health endpoints. */
    void closeProbes() {
        workerPort.ifPresent(WorkerHttpsPort::close);
        workerPort = Optional.empty();
    }

    @Override
    public void close() {
        closeProbes();
        stop();
    }
}
