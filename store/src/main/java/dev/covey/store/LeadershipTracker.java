package dev.covey.store;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.LeadershipNotifier;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.UnavailableException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.peer.PeerNetwork;
import dev.covey.store.proto.MemberStatus;
import dev.covey.store.proto.Rpc;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Makes this master active when its etcd becomes the Raft leader, by writing the {@link LeaderClaim}. A master that
 * loses leadership, however briefly, never reuses that claim. Thread-safe.
 */
final class LeadershipTracker implements StoreLeadership {

    private final LocalMember local;
    private final PeerNetwork peers;
    private final LinearizableReader reader;
    private final TaskRunner tasks;
    private final LeadershipNotifier notifier;
    private volatile Optional<LeaderClaim> held = Optional.empty();
    private volatile LeadershipState leadershipState = LeadershipState.NONE;
    private CompletableFuture<?> claiming = CompletableFuture.completedFuture(true);

    LeadershipTracker(LocalMember local, PeerNetwork peers, LinearizableReader reader, TaskRunner tasks) {
        this.local = local;
        this.peers = peers;
        this.reader = reader;
        this.tasks = tasks;
        this.notifier = new LeadershipNotifier(this::leadershipState, tasks);
    }

    /** Returns the claim under which this master is active. */
    Optional<LeaderClaim> claim() {
        return held;
    }

    /** Follows the local member's status. Does not block. */
    synchronized void step() {
        KeySpace keys = local.mirror.keys();
        Optional<LeaderClaim> stored = LeaderClaim.of(keys);
        boolean leads = local.leads();
        if (!leads || !held.equals(stored)) {
            held = Optional.empty();
        }
        // Callers are sent only to a leader that has claimed, so never to a witness.
        Optional<String> active = stored.map(LeaderClaim::node)
                .filter(node -> local.leader().equals(Optional.of(node)) && (!leads || held.isPresent()));
        if (local.leader().isEmpty()) {
            // A master whose own etcd is down or being replaced can still forward requests.
            active = peers.leader().filter(peer -> !peer.getWitness()).map(MemberStatus::getLeader);
        }
        LeadershipState next = new LeadershipState(role(), held.map(LeaderClaim::epoch), active);
        if (!next.equals(leadershipState)) {
            leadershipState = next;
            notifier.changed();
        }
        if (leads
                && held.isEmpty()
                && claiming.isDone()
                && local.mirror.isLoaded()
                && local.config.mode() != StoreConfig.Mode.WITNESS) {
            KvTransaction takeOver =
                    LeaderClaim.takeOver(keys, local.node(), local.status().getTerm());
            claiming = local.client.txn(takeOver).thenCompose(this::claimed);
        }
    }

    private CompletionStage<Void> claimed(Rpc.TxnResponse response) {
        long revision = response.getHeader().getRevision();
        return local.mirror.reach(revision).thenAccept(keys -> {
            if (response.getSucceeded()) {
                adopt(keys, revision);
            }
        });
    }

    private synchronized void adopt(KeySpace keys, long revision) {
        held = LeaderClaim.of(keys).filter(claim -> claim.revision() == revision);
        step();
    }

    private LeadershipState.Role role() {
        if (local.leader().isEmpty()) {
            return LeadershipState.Role.NONE;
        }
        if (local.leads()) {
            return LeadershipState.Role.LEADER;
        }
        return local.voters().contains(local.node()) ? LeadershipState.Role.FOLLOWER : LeadershipState.Role.LEARNER;
    }

    @Override
    public LeadershipState leadershipState() {
        return leadershipState;
    }

    @Override
    public Registration onChange(Consumer<LeadershipState> consumer) {
        return notifier.onChange(consumer);
    }

    @Override
    public CompletionStage<Void> confirm() {
        Optional<LeaderClaim> claim = held;
        if (claim.isEmpty()) {
            return CompletableFuture.failedFuture(notActive());
        }
        return reader.read().whenCompleteAsync((_, _) -> {}, tasks::deliver).thenAccept(keys -> {
            if (!LeaderClaim.of(keys).equals(claim)) {
                throw notActive();
            }
        });
    }

    @Override
    public boolean hasRecentQuorum() {
        return held.isPresent() && local.hasMajorityWith(peers::wasHeardRecently);
    }

    private static UnavailableException notActive() {
        return new UnavailableException("this master is not the active one");
    }
}
