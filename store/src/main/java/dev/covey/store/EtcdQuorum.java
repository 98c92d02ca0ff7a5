package dev.covey.store;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.PeerSpec;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.store.peer.PeerDirectory;
import dev.covey.store.peer.PeerNetwork;
import dev.covey.store.peer.PeerState;
import dev.covey.store.proto.MemberEntry;
import dev.covey.store.proto.MemberStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Changes etcd's membership, one change at a time, and refuses changes that would lose the quorum. */
final class EtcdQuorum implements QuorumMembership {

    private static final int MAX_MEMBERS = 15;
    private static final Duration POLL = Duration.ofMillis(10);

    private final LocalMember local;
    private final PeerNetwork peers;
    private final PeerDirectory directory;
    private final LeadershipTracker leadership;
    private final TaskRunner tasks;
    private final Clock clock;
    private final AtomicBoolean changing = new AtomicBoolean();
    private volatile CompletableFuture<Boolean> transfer = CompletableFuture.completedFuture(true);

    EtcdQuorum(
            LocalMember local,
            PeerNetwork peers,
            PeerDirectory directory,
            LeadershipTracker leadership,
            TaskRunner tasks,
            Clock clock) {
        this.local = local;
        this.peers = peers;
        this.directory = directory;
        this.leadership = leadership;
        this.tasks = tasks;
        this.clock = clock;
    }

    @Override
    public QuorumView view() {
        boolean busy = changing.get();
        MemberStatus own = local.status();
        List<QuorumMember> members = own.getMembersMap().keySet().stream()
                .map(node -> member(node, own))
                .sorted(Comparator.comparing(QuorumMember::votingRole).thenComparing(QuorumMember::node))
                .toList();
        return new QuorumView(
                local.node(),
                Optional.of(own.getLeader()).filter(node -> !node.isEmpty()),
                own.getTerm(),
                own.getApplied(),
                own.getCommitted(),
                members,
                busy);
    }

    private QuorumMember member(String node, MemberStatus own) {
        PeerState peer = peers.state(node);
        boolean self = node.equals(local.node());
        return new QuorumMember(
                new PeerSpec(node, directory.addresses(node)),
                own.getMembersOrThrow(node).getLearner() ? VotingRole.LEARNER : VotingRole.VOTER,
                node.equals(own.getLeader()),
                OptionalLong.of(
                        self
                                ? 0
                                : Math.max(0, own.getCommitted() - peer.status().getApplied())),
                self ? Optional.of(Duration.ZERO) : peer.healthyAt().map(clock::since),
                health(node, self ? own : peer.status()));
    }

    /** Followers repeat the leader's verdict, so that all members count the same votes. */
    private MemberHealth health(String node, MemberStatus reported) {
        boolean reachable = peers.leader()
                .filter(_ -> !local.leads())
                .map(leader -> leader.getMembersMap().get(node))
                .map(entry -> !entry.getUnreachable())
                .orElseGet(() -> peers.isReachable(node));
        if (reachable) {
            return MemberHealth.REACHABLE;
        }
        boolean answers = node.equals(local.node()) || peers.state(node).isConnected();
        return answers && reported.getDiskStalled() ? MemberHealth.DISK_STALLED : MemberHealth.UNREACHABLE;
    }

    @Override
    public boolean caughtUp(String node) {
        MemberEntry entry = local.members().get(node);
        PeerState peer = peers.state(node);
        return local.leads()
                && entry != null
                && (node.equals(local.node())
                        || (peer.caughtUp() && peer.status().getMemberId() == entry.getId()));
    }

    @Override
    public CompletionStage<Void> addLearner(String node) {
        return change(() -> {
            if (local.members().containsKey(node)) {
                return;
            }
            if (local.members().size() >= MAX_MEMBERS) {
                throw conflict(
                        "quorum_full", "A cluster can have at most " + MAX_MEMBERS + " masters. Remove one first.");
            }
            local.client.addLearner(node).join();
        });
    }

    @Override
    public CompletionStage<Void> promote(List<String> nodes) {
        return change(() -> {
            nodes.forEach(this::requireCaughtUp);
            for (String node : nodes) {
                if (entry(node).getLearner()) {
                    local.client.promote(entry(node).getId()).join();
                }
            }
        });
    }

    @Override
    public CompletionStage<Void> remove(String node) {
        return change(() -> {
            if (node.equals(local.node())) {
                throw conflict("quorum_unsafe", "This member is the leader. Transfer the leadership first.");
            }
            if (local.members().containsKey(node)) {
                requireQuorumWithout(node);
                local.client.remove(entry(node).getId()).join();
            }
        });
    }

    private void requireQuorumWithout(String node) {
        List<String> rest =
                local.voters().stream().filter(voter -> !voter.equals(node)).toList();
        long healthy = rest.stream()
                .filter(voter -> voter.equals(local.node()) || peers.isOpen(voter))
                .count();
        if (healthy <= rest.size() / 2) {
            throw conflict(
                    "quorum_unsafe",
                    "The remaining masters would have no quorum: only %d of %d respond. Bring the others back first."
                            .formatted(healthy, rest.size()));
        }
    }

    @Override
    public CompletionStage<Void> transferLeadership(String node) {
        return change(() -> {
            if (!node.equals(local.node())) {
                handOver(node);
            }
        });
    }

    /** Completes when no transfer is under way. Raft drops the writes that it gets during one. */
    CompletionStage<Boolean> transferEnded() {
        return transfer;
    }

    /** Returns a master that could lead at once. */
    Optional<String> successor() {
        return local.voters().stream()
                .filter(node -> !node.equals(local.node())
                        && caughtUp(node)
                        && !peers.state(node).status().getWitness())
                .findFirst();
    }

    private void handOver(String node) {
        if (entry(node).getLearner() || peers.state(node).status().getWitness()) {
            throw conflict("not_a_standby", "'" + node + "' is not a voting master.");
        }
        requireCaughtUp(node);
        transfer = new CompletableFuture<>();
        try {
            var _ = local.client.moveLeader(entry(node).getId());
            if (!eventually(() -> {
                local.refresh();
                leadership.step();
                return leadership.leadershipState().leader().equals(Optional.of(node));
            })) {
                throw new ProblemException(new Problem.Unavailable(
                        "'" + node + "' has not taken over. See 'covey masters'.", Duration.ofSeconds(1)));
            }
        } finally {
            transfer.complete(true);
        }
    }

    /** A new leader has not polled its peers yet, so this waits a little before it refuses. */
    private void requireCaughtUp(String node) {
        MemberEntry _ = entry(node);
        if (!eventually(() -> caughtUp(node))) {
            throw conflict("not_caught_up", "'" + node + "' has not caught up: it is lagging or not responding.");
        }
    }

    private boolean eventually(BooleanSupplier condition) {
        long since = clock.nanos();
        while (!condition.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted()
                    || clock.since(since).compareTo(local.record.electionTimeout()) > 0) {
                return false;
            }
            TaskRunner.pause(POLL);
        }
        return true;
    }

    private MemberEntry entry(String node) {
        return Optional.ofNullable(local.members().get(node))
                .orElseThrow(() -> conflict("unknown_member", "'" + node + "' is not a member."));
    }

    private CompletionStage<Void> change(Runnable action) {
        if (!changing.compareAndSet(false, true)) {
            return CompletableFuture.failedFuture(conflict(
                    "quorum_changing", "Another change to the masters is in progress. Try again in a" + " moment."));
        }
        return CompletableFuture.completedFuture(action)
                .thenAcceptAsync(this::runAsLeader, tasks::deliver)
                .whenComplete((_, _) -> changing.set(false));
    }

    private void runAsLeader(Runnable action) {
        try {
            local.refresh();
            if (!local.leads()) {
                throw conflict("not_leader", "This master is not the leader.");
            }
            action.run();
        } catch (CompletionException e) {
            throw new ProblemException(new Problem.Unavailable(
                    "The database did not confirm the change: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    Duration.ofSeconds(1)));
        } finally {
            local.refresh();
        }
    }

    private static ProblemException conflict(String code, String message) {
        return new ProblemException(new Problem.Conflict(code, message));
    }
}
