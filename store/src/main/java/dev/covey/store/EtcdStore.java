package dev.covey.store;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.store.WatchRegistry;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.store.etcd.CorruptValueException;
import dev.covey.store.etcd.EtcdClient;
import dev.covey.store.etcd.EtcdMirror;
import dev.covey.store.etcd.EtcdProcess;
import dev.covey.store.etcd.StoreDirectory;
import dev.covey.store.peer.PeerDirectory;
import dev.covey.store.peer.PeerNetwork;
import dev.covey.store.proto.Rpc;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of the database. Reads come from a {@link EtcdMirror} of the local etcd; writes are etcd transactions that
 * the active master's claim fences. Thread-safe; results arrive on virtual threads.
 */
public final class EtcdStore implements Store, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EtcdStore.class);
    private static final Duration UNSETTLED_POLL = Duration.ofMillis(20);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration IDLE_POLL = Duration.ofSeconds(1);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private final TaskRunner tasks = new TaskRunner("store");
    private final WatchRegistry registry = new WatchRegistry(this::keys, tasks);
    private final CompletableFuture<Problem> ended = new CompletableFuture<>();
    private final Clock clock;
    private final SocketDirectory sockets;
    final LocalMember local;
    private final PeerNetwork peers;
    private final EtcdSupervisor supervisor;
    private final FastElection election;
    private final LinearizableReader reader;
    private final LeadershipTracker leadership;
    private final EtcdQuorum quorum;
    private final StepLoop control;
    private final StepLoop mirroring;
    private final DiskWatchdog disk;
    private final StepLoop checking;
    private final RowMaintenance rows;
    private long settledAt;
    private long changedAt;
    private CompletableFuture<?> change = CompletableFuture.completedFuture(true);
    private volatile boolean idle;

    /**
     * Creates a member that has no rows until {@link #start}.
     *
     * @throws ProblemException if the etcd program is missing
     */
    public EtcdStore(StoreConfig config, PeerDirectory directory, Clock clock, IdGenerator ids) {
        this.clock = clock;
        settledAt = clock.nanos();
        StoreDirectory files = new StoreDirectory(config.directory());
        EtcdProcess process = new EtcdProcess(config.program(), files);
        sockets = new SocketDirectory(files.sockets());
        MemberRecord record =
                new MemberRecord(files.root(), config.electionTimeout().apply(new KeySpaceView(KeySpace.EMPTY)));
        EtcdClient client = new EtcdClient(
                sockets, config.cipher(), () -> record.electionTimeout().multipliedBy(3));
        local = new LocalMember(config, ids.id(), record, client, new EtcdMirror(client, this::advancedFrom));
        control = new StepLoop("store", this::control, clock);
        mirroring = new StepLoop("store-mirror", _ -> mirror(), clock);
        peers = new PeerNetwork(local, directory, sockets, control::wake, clock);
        supervisor = new EtcdSupervisor(local, peers, process, clock, ids);
        election = new FastElection(local, peers);
        reader = new LinearizableReader(local, tasks, clock);
        leadership = new LeadershipTracker(local, peers, reader, tasks);
        quorum = new EtcdQuorum(local, peers, directory, leadership, tasks, clock);
        disk = new DiskWatchdog(local, this::diskChanged, clock);
        rows = new RowMaintenance(local, leadership);
        // It writes to the disk, and a virtual thread that waits for one blocks others.
        ReplicaChecker checker = new ReplicaChecker(local, peers, quorum, clock);
        checking = new StepLoop(
                "store-checker",
                _ -> {
                    checker.check().ifPresent(ended::complete);
                    rows.deleteForged();
                    return Duration.ofSeconds(1);
                },
                clock);
    }

    /**
     * Starts or adopts etcd, and blocks until its rows are readable or {@link #failure} says why not. It does not wait
     * for a quorum.
     *
     * @throws ProblemException if the port is taken, or the only copy of the database is damaged
     */
    public void start() {
        control.start();
        mirroring.start();
        long since = clock.nanos();
        while (!local.mirror.isLoaded()
                && failure().isEmpty()
                && local.record.membership().catchUpTo() == 0
                && clock.since(since).compareTo(START_TIMEOUT) < 0) {
            TaskRunner.pause(UNSETTLED_POLL);
        }
        String damage = new StoreDirectory(local.config.directory()).hasData()
                ? local.status().getDamage()
                : "its files are missing";
        if (!damage.isEmpty() && !local.record.knowsPeers() && local.config.mode() == StoreConfig.Mode.ONLY_MASTER) {
            throw new ProblemException(new Problem.Failed(
                    "store_damaged",
                    "The database in %s is damaged: %s. This is its only copy. Restore the files, or see 'covey backup restore --help'."
                            .formatted(local.config.directory(), damage)));
        }
        try {
            peers.listen(local.config.listen());
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "port_in_use",
                    "Cannot listen on %s for the other masters: %s.".formatted(local.config.listen(), e.getMessage())));
        }
        checking.start();
        disk.start();
        tasks.every(Duration.ofSeconds(10), new HistoryCompactor(local, clock)::step);
    }

    private Duration control(long now) {
        if (idle) {
            // Had the leader been lost during the long pause, that would have ended it.
            settledAt = now;
            reader.expire();
        }
        idle = false;
        try {
            supervisor.step();
        } finally {
            leadership.step();
            reader.expire();
        }
        peers.reconcile();
        election.step(now);
        peers.announce();
        if (local.leads() && local.config.mode() == StoreConfig.Mode.WITNESS) {
            quorum.successor().ifPresent(quorum::transferLeadership);
        }
        Duration untilSilent = election.untilLeaderIsSilent();
        if (untilSilent.isPositive()
                && local.leader().isPresent()
                && leadership
                        .leadershipState()
                        .leader()
                        .filter(node -> !peers.state(node).isDown())
                        .isPresent()) {
            settledAt = now;
            return Collections.min(List.of(settledPause(now), untilSilent));
        }
        changedAt = now;
        mirroring.wake();
        return now - settledAt < local.record.electionTimeout().multipliedBy(2).toNanos() ? UNSETTLED_POLL : POLL;
    }

    /** Once Raft has been quiet for a while, waits for etcd to report a change instead of asking often. */
    private Duration settledPause(long now) {
        if (change.isDone()) {
            changedAt = now;
            change = local.awaitChange();
            var _ = change.whenComplete((_, _) -> {
                if (idle) {
                    control.wake();
                }
            });
        }
        idle = now - changedAt > local.record.electionTimeout().toNanos();
        return idle && !change.isDone() ? IDLE_POLL : POLL;
    }

    private void diskChanged() {
        leadership.step();
        peers.announce();
    }

    private Duration mirror() {
        try {
            // A new member replays old history, whose nodes and keys must not be trusted.
            if (local.status().getRunning() && local.record.membership().catchUpTo() == 0) {
                local.mirror.follow();
                return idle ? IDLE_POLL : POLL;
            }
        } catch (CompletionException e) {
            LOG.debug("the mirror waits for etcd", e);
        } catch (CorruptValueException e) {
            local.record.markDamaged(String.valueOf(e.getMessage()));
        }
        local.mirror.failWaiters();
        return POLL;
    }

    private void advancedFrom(long revision) {
        registry.advancedFrom(revision);
        if (keys().modRevision(LeaderClaim.KEY) > revision) {
            control.wake();
        }
    }

    private KeySpace keys() {
        return local.mirror.keys();
    }

    @Override
    public StoreView view() {
        return new KeySpaceView(keys());
    }

    @Override
    public CompletionStage<StoreView> confirmedView() {
        return reader.read().whenCompleteAsync((_, _) -> {}, tasks::deliver).thenApply(_ -> view());
    }

    @Override
    public CompletionStage<CommitOutcome> commit(StoreTransaction transaction) {
        return quorum.transferEnded().thenCompose(_ -> submit(transaction));
    }

    private CompletionStage<CommitOutcome> submit(StoreTransaction transaction) {
        Optional<LeaderClaim> claim = leadership.claim();
        if (claim.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new CommitOutcome.NotLeader(leadership.leadershipState().leader()));
        }
        PreparedTransaction prepared = new PreparedTransaction(transaction, claim.get(), keys());
        Optional<CommitOutcome> early = prepared.earlyOutcome();
        if (early.isPresent()) {
            return CompletableFuture.completedFuture(early.get());
        }
        return local.client
                .txn(prepared.txn())
                .thenCompose(response -> outcome(prepared, response))
                .handleAsync(
                        (outcome, failure) -> failure == null ? outcome : new CommitOutcome.Unknown(), tasks::deliver);
    }

    private CompletionStage<CommitOutcome> outcome(PreparedTransaction prepared, Rpc.TxnResponse response) {
        long revision = response.getHeader().getRevision();
        return local.mirror
                .reach(revision)
                .thenApply(keys -> response.getSucceeded()
                        ? new CommitOutcome.Done(revision, false)
                        : prepared.explainFailure(keys));
    }

    @Override
    public StoreWatch watch(KeyRange keys, long after, Consumer<WatchBatch> consumer) {
        return registry.open(keys, after, consumer);
    }

    @Override
    public Stream<KeyValue> readDisk(StoreView at, KeyRange range) {
        return local.client.diskRows(at.revision(), range);
    }

    @Override
    public StoreLeadership leadership() {
        return leadership;
    }

    /** Returns the membership of the database. */
    public QuorumMembership quorum() {
        return quorum;
    }

    /** Returns whether a node is a member according to this one, or to one that is further ahead. */
    public boolean isMember(String node) {
        return peers.members().contains(node);
    }

    /** Says in a sentence for operators why the local etcd does not run; empty if it does. */
    public Optional<String> failure() {
        return Optional.of(supervisor.failure()).filter(message -> !message.isEmpty());
    }

    /** Says why this copy must be replaced; empty if it is sound. */
    public Optional<String> damage() {
        return Optional.of(local.status().getDamage()).filter(why -> !why.isEmpty());
    }

    /** Describes the forged rows that this master has deleted since it started; empty if there were none. */
    public Optional<String> forgeries() {
        return rows.forgeries();
    }

    /** Returns whether a member, which may be this one, has reported the same keys as this one has. */
    public boolean hasSameKeys(String node) {
        return node.equals(local.node())
                || peers.state(node)
                        .status()
                        .getKeysVersion()
                        .equals(local.config.cipher().version());
    }

    /** Returns whether the active master has other keys than this member, which then must ask for them. */
    public boolean areKeysOutdated() {
        return leadership
                .leadershipState()
                .leader()
                .filter(node -> peers.state(node).isConnected() && !hasSameKeys(node))
                .isPresent();
    }

    /**
     * Writes all rows again, with the current key. Blocks.
     *
     * @return a revision after which no write uses an earlier key
     * @throws UnavailableException if this master is not active throughout
     */
    public long reencrypt() {
        return rows.reencrypt();
    }

    /** Completes with the reason if this process must end because it is a copy of another. */
    public CompletionStage<Problem> ended() {
        return ended;
    }

    /** If this member leads, lets another master take over, to prepare a shutdown. Blocks. */
    public void resign() {
        Optional<String> successor = quorum.successor();
        if (successor.isEmpty()) {
            return;
        }
        try {
            quorum.transferLeadership(successor.get()).toCompletableFuture().join();
            // Standbys forward requests here until their next poll.
            TaskRunner.pause(POLL.multipliedBy(2));
        } catch (CompletionException e) {
            LOG.info("no other master took over: {}", e.getMessage());
        }
    }

    /** Leaves etcd running for the next start to adopt; it ends by itself after 30 s without one. */
    @Override
    public void close() {
        disk.close();
        checking.close();
        control.close();
        peers.close();
        local.client.close();
        mirroring.close();
        local.markStopped();
        leadership.step();
        local.mirror.failWaiters();
        reader.close();
        registry.close();
        tasks.close();
        sockets.close();
    }
}
