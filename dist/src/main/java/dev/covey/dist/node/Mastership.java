package dev.covey.dist.node;

import dev.covey.dist.directory.NodeFile;
import dev.covey.dist.preflight.Preflight;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.NodeRole;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops this node's master component as its role changes. Becomes one, or a mere worker,
 * while the agent's work goes on. A witness is and stays a member without being a master. {@link
 * #told}, {@link #isCalled} and what ends the database may come from any thread; all else is for
 * one.
 */
final class Mastership implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Mastership.class);

    /** The delay between attempts to become a master. */
    private static final Duration AGAIN = Duration.ofSeconds(10);

    /** The role that the active master last assigned. */
    private enum Calling {
        UNKNOWN,
        MASTER,
        MEMBER_STILL,
        WORKER
    }

    private final Links links;
    private final Path home;
    private final Consumer<Problem> end;

    private volatile Calling calling = Calling.UNKNOWN;
    private volatile Consumer<List<String>> trouble = _ -> {};
    private Surroundings around;
    private Optional<AgentPart> agent = Optional.empty();
    private Optional<String> damage = Optional.empty();
    private volatile Optional<MemberPart> part = Optional.empty();
    private Optional<WorkerHttpsPort> workerPort = Optional.empty();
    private Optional<TaskRunner> tasks = Optional.empty();

    private long notBefore;

    /**
     * Starts the master or witness components if this node has that role.
     *
     * @param end receives the error that forces the node to stop
     */
    Mastership(Surroundings around, Links links, Path home, Consumer<Problem> end) {
        this.around = around;
        this.links = links;
        this.home = home;
        this.end = end;
        this.notBefore = around.clock().nanos();

        if (around.node().mayVote()) {
            start();
        } else {
            giveUp();
        }
    }

    /** Attaches the running agent and, except on masters, starts the health endpoints. */
    void accompany(AgentPart running) {
        agent = Optional.of(running);
        if (!around.node().master()) {
            openWorkerPort();
        }
    }

    /** Sets the listener for warnings, such as why this node cannot become a master. */
    void onTrouble(Consumer<List<String>> told) {
        trouble = told;
    }

    /** Records the role that the active master assigned to this node. */
    void told(boolean master, boolean member) {
        Calling other = member ? Calling.MEMBER_STILL : Calling.WORKER;
        calling = master ? Calling.MASTER : other;
    }

    /** Returns true if this node should be a master. */
    boolean isCalled() {
        return calling == Calling.MASTER;
    }

    /** Applies the assigned role. Blocks while the master components start or stop. */
    void look() {
        reportDamage();
        if (part.isEmpty()) {
            // A master or witness already has a database, which must never be overwritten.
            boolean becomes = isCalled() && !around.node().mayVote();
            if (becomes && around.identity().holdsMasterKeys() && isDue()) {
                standUp();
            }
        } else if (calling == Calling.WORKER && around.node().master()) {
            standDown();
        }
    }

    /**
     * The others replace a damaged copy by themselves, but operators must hear of a failing disk.
     */
    private void reportDamage() {
        Optional<String> now = store().flatMap(EtcdStore::damage);
        if (!now.equals(damage)) {
            damage = now;
            trouble.accept(
                    now.map(why -> "Its copy of the database is unusable: " + why).stream()
                            .toList());
        }
    }

    private boolean isDue() {
        return around.clock().nanos() - notBefore >= 0;
    }

    private void standUp() {
        LOG.info("this node becomes a master");
        Set<NodeRole> roles = new HashSet<>(around.node().roles());
        roles.add(NodeRole.MASTER);
        NodeFile before = around.node();
        closeProbes();
        try {
            List<String> faults = Preflight.room(around.directory().root());
            if (!faults.isEmpty()) {
                throw new ProblemException(
                        new Problem.Conflict("preflight_failed", String.join(" ", faults)));
            }
            // Data left from an earlier period as a master must not vote.
            around.directory().eraseMaster();
            WorkerHttpsPort.deleteCopies(around);
            become(before.with(roles));
            start();
            trouble.accept(List.of());
        } catch (ProblemException e) {
            LOG.error("this node cannot become a master: {}", e.problem().message());
            trouble.accept(List.of("It cannot become a master. " + e.problem().message()));
            notBefore = around.clock().nanos() + AGAIN.toNanos();
            become(before);
            openWorkerPort();
        }
    }

    private void standDown() {
        LOG.info("this node is no longer a master");
        store().ifPresent(store -> WorkerCertificates.inherit(around, store.view()));
        stop();
        Set<NodeRole> roles = new HashSet<>(around.node().roles());
        roles.remove(NodeRole.MASTER);
        roles.add(NodeRole.WORKER);
        become(around.node().with(roles));
        giveUp();
        openWorkerPort();
    }

    private void openWorkerPort() {
        workerPort = agent.map(running -> new WorkerHttpsPort(around, links, running));
    }

    /** Erases the database and keys that only masters may hold. */
    private void giveUp() {
        around.directory().eraseMaster();
        around.identity().forgetMasterKeys();
    }

    /** Persists the role first, so that the node restarts in it after a crash. */
    private void become(NodeFile node) {
        around.directory().write(node);
        around = around.with(node, around.tasks());
    }

    private void start() {

        TaskRunner own = new TaskRunner("master");
        try {
            MemberPart started = member(around.with(around.node(), own));
            CompletionStage<Void> _ = started.store().ended().thenAccept(end);
            EpochWatch.start(around.with(around.node(), own), started.store(), end);
            part = Optional.of(started);
            tasks = Optional.of(own);
        } catch (RuntimeException e) {
            own.close();
            throw e;
        }
    }

    private MemberPart member(Surroundings of) {
        return of.node().witness() ? new StorePart(of, links) : MasterPart.start(of, links, home);
    }

    private void stop() {
        part.ifPresent(MemberPart::close);
        tasks.ifPresent(TaskRunner::close);
        part = Optional.empty();
        tasks = Optional.empty();
    }

    /** The database, if this node holds it. */
    Optional<EtcdStore> store() {
        return part.map(MemberPart::store);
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
