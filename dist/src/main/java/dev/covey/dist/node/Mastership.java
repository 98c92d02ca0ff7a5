package dev.covey.dist.node;

import dev.covey.dist.directory.NodeFile;
import dev.covey.dist.preflight.Preflight;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Role;
import dev.covey.runtime.task.Tasks;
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
 * Whether this node is a master: as its directory says when it starts, and from then on as the
 * active master says. Becomes one, or a mere worker, while the agent's work goes on. A witness is
 * and stays a member without being a master. {@link #told}, {@link #isCalled} and what ends the
 * database may come from any thread; all else is for one.
 */
final class Mastership implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Mastership.class);

    /** Between attempts to become a master. */
    private static final Duration AGAIN = Duration.ofSeconds(10);

    /** What the active master has said last. */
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
    private Optional<Tasks> tasks = Optional.empty();

    private long notBefore;

    /**
     * Starts what a master or a witness runs if this node is one.
     *
     * @param end is told why the node cannot go on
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

    /** The agent runs: where this node is no master it is asked on the master's port. */
    void accompany(AgentPart running) {
        agent = Optional.of(running);
        if (!around.node().master()) {
            openWorkerPort();
        }
    }

    /** Says whom to tell, in words for people, what keeps this node from becoming a master. */
    void onTrouble(Consumer<List<String>> told) {
        trouble = told;
    }

    /** What the active master says of this node. */
    void told(boolean master, boolean member) {
        Calling other = member ? Calling.MEMBER_STILL : Calling.WORKER;
        calling = master ? Calling.MASTER : other;
    }

    /** Whether this node is to be a master. */
    boolean isCalled() {
        return calling == Calling.MASTER;
    }

    /** Follows what was said. Blocks while a master starts or ends. */
    void look() {
        reportDamage();
        if (part.isEmpty()) {
            // Who is a master already has a database, which must never make room for a new one.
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
        Set<Role> roles = new HashSet<>(around.node().roles());
        roles.add(Role.MASTER);
        NodeFile before = around.node();
        closeProbes();
        try {
            List<String> faults = Preflight.room(around.directory().root());
            if (!faults.isEmpty()) {
                throw new ProblemException(
                        new Problem.Conflict("preflight_failed", String.join(" ", faults)));
            }
            // What is left of an earlier time as a master must not vote.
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
        Set<Role> roles = new HashSet<>(around.node().roles());
        roles.remove(Role.MASTER);
        roles.add(Role.WORKER);
        become(around.node().with(roles));
        giveUp();
        openWorkerPort();
    }

    private void openWorkerPort() {
        workerPort = agent.map(running -> new WorkerHttpsPort(around, links, running));
    }

    /** A node that is no master keeps nothing that only masters have. */
    private void giveUp() {
        around.directory().eraseMaster();
        around.identity().forgetMasterKeys();
    }

    /** The directory says it first, so that a node which is killed meanwhile starts as the same. */
    private void become(NodeFile node) {
        around.directory().write(node);
        around = around.with(node, around.tasks());
    }

    private void start() {

        Tasks own = new Tasks("master");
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
        tasks.ifPresent(Tasks::close);
        part = Optional.empty();
        tasks = Optional.empty();
    }

    /** The database, if this node holds it. */
    Optional<EtcdStore> store() {
        return part.map(MemberPart::store);
    }

    /** Answers no more questions about the agent, which is about to end. */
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
