package dev.covey.runtime.store.memory;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.UnavailableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Simulates a replicated store for tests, which control elections, partitions and commits step by step. There is no
 * leader at first. Proposals are committed and applied immediately on all reachable members, unless {@link #hold} was
 * called. Callbacks run on the calling thread after each step. Thread-safe.
 */
public final class MemoryCluster {

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, MemoryReplica> replicas = new LinkedHashMap<>();
    private final Executor executor;
    private Set<String> voters;

    private KeySpace committed = KeySpace.EMPTY;

    /** What the leader has proposed and could still be committed. */
    private final Deque<LogProposal> pending = new ArrayDeque<>();

    /** Proposals from partitioned members. */
    private final List<LogProposal> stranded = new ArrayList<>();

    /** Callbacks to run after the lock is released. */
    private final List<Runnable> outbox = new ArrayList<>();

    private Optional<String> leader = Optional.empty();
    private long term;
    private boolean held;
    private int answersToLose;

    /**
     * Members with these names.
     *
     * @param executor runs watchers and listeners; {@code Runnable::run} has them run at once
     */
    public MemoryCluster(List<String> names, Executor executor) {
        this.executor = executor;
        this.voters = Set.copyOf(names);
        names.forEach(name -> replicas.put(name, new MemoryReplica(name, executor)));
    }

    /** Members with these names, whose watchers and listeners run at once. */
    public static MemoryCluster of(String... names) {
        return new MemoryCluster(List.of(names), Runnable::run);
    }

    /** Adds an empty, non-voting member, which is partitioned until healed. */
    public void add(String name) {
        step(() -> {
            MemoryReplica replica = new MemoryReplica(name, executor);
            replica.cut = true;
            return replicas.putIfAbsent(name, replica);
        });
    }

    /** Sets the voters; initially all members vote. */
    public void vote(Set<String> names) {
        step(() -> voters = Set.copyOf(names));
    }

    /** Returns a member's store. */
    public MemoryStore store(String name) {
        return new MemoryStore(this, replica(name));
    }

    /** What a member has applied. */
    public KeySpace state(String name) {
        return replica(name).keys;
    }

    /**
     * Makes a member the leader in a new term and proposes its claim. The old leader's pending proposals survive only
     * if it is reachable.
     *
     * @throws IllegalStateException if the member cannot reach a majority
     */
    public void elect(String name) {
        act(() -> {
            MemoryReplica next = replica(name);
            if (next.cut || !hasMajority()) {
                throw new IllegalStateException(name + " cannot reach a majority");
            }
            pending.removeIf(this::strandIfCut);
            term++;
            leader = Optional.of(name);
            reached().forEach(this::bringUpToDate);
            pending.add(new LogProposal(name, term, null));
            commitUnlessHeld();
        });
    }

    private boolean strandIfCut(LogProposal proposal) {
        return replica(proposal.proposer).cut && stranded.add(proposal);
    }

    /** Leaves the members that can be reached without a leader, until the next is elected. */
    public void depose() {
        act(() -> {
            leader = Optional.empty();
            term++;
            reached().forEach(this::bringUpToDate);
        });
    }

    /**
     * Restarts a member, which forgets the leader until it hears from the others. If it was the leader, there is none
     * until the next election.
     */
    public void restart(String name) {
        act(() -> {
            MemoryReplica replica = replica(name);
            if (leader.equals(Optional.of(name))) {
                depose();
            }
            replica.learn(replica.term, Optional.empty());

            outbox.add(replica.standings::changed);
        });
    }

    /** Cuts a member off from the others; if it leads, it does not know that it no longer can. */
    public void cut(String name) {
        step(() -> replica(name).cut = true);
    }

    /**
     * Lets a member reach the others again: it learns who leads and catches up, and what it had proposed in an outdated
     * term is answered with unknown.
     */
    public void heal(String name) {
        act(() -> {
            MemoryReplica replica = replica(name);
            replica.cut = false;
            List<LogProposal> own =
                    stranded.stream().filter(e -> e.proposer.equals(name)).toList();
            stranded.removeAll(own);
            for (LogProposal proposal : own) {
                if (proposal.term == term) {
                    pending.add(proposal);
                } else if (!proposal.answered) {
                    deliverOutcome(proposal, new CommitOutcome.Unknown());
                }
            }
            bringUpToDate(replica);
            commitUnlessHeld();
        });
    }

    /** Forces a recovery with one member and the given state; members healed later copy it. */
    public void forceRecovery(String name, KeySpace state) {
        act(() -> {
            dropPending();
            committed = state;
            voters = Set.of(name);
            replicas.values().forEach(replica -> replica.cut = !replica.name.equals(name));
            bringUpToDate(replica(name));
            restart(name);
        });
    }

    /** Begins the next incarnation on all members, as a restore does. Elect a leader next. */
    public void renew() {
        step(() -> committed = StoreIncarnation.next(committed, StoreIncarnation.of(committed) + 1));
    }

    /** Suspends automatic commits. */
    public void hold() {
        step(() -> held = true);
    }

    /** Commits all pending proposals and resumes automatic commits. */
    public void release() {
        act(() -> {
            held = false;
            commitUnlessHeld();
        });
    }

    /** Commits the next proposal that waits; returns false if there is none or no majority. */
    public boolean commitNext() {
        return step(this::commitOne);
    }

    /** Returns how many proposals wait. */
    public int pendingCount() {
        return step(pending::size);
    }

    /** Discards all pending proposals and reports their outcome as unknown. */
    public void dropPending() {
        act(() -> {
            pending.stream()
                    .filter(proposal -> !proposal.answered)
                    .forEach(proposal -> deliverOutcome(proposal, new CommitOutcome.Unknown()));
            pending.clear();
        });
    }

    /** Times out a member's pending proposals with an unknown outcome. They may still commit later. */
    public void expire(String name) {
        act(() -> Stream.concat(pending.stream(), stranded.stream())
                .filter(proposal -> proposal.proposer.equals(name) && !proposal.answered)
                .forEach(proposal -> deliverOutcome(proposal, new CommitOutcome.Unknown())));
    }

    /** Reports the outcome of the next {@code count} committed proposals as unknown. */
    public void loseAnswers(int count) {
        step(() -> answersToLose = count);
    }

    CompletionStage<CommitOutcome> propose(MemoryReplica replica, StoreTransaction transaction) {
        return step(() -> enqueue(replica, transaction));
    }

    private CompletionStage<CommitOutcome> enqueue(MemoryReplica replica, StoreTransaction transaction) {
        Optional<LeaderClaim> claim = replica.claim();
        if (claim.isEmpty()) {
            return CompletableFuture.completedStage(new CommitOutcome.NotLeader(replica.leader));
        }
        var write = new PreparedTransaction(transaction, claim.get(), replica.keys);
        Optional<CommitOutcome> early = write.earlyOutcome();
        if (early.isPresent()) {
            return CompletableFuture.completedStage(early.get());
        }
        LogProposal proposal = new LogProposal(replica.name, replica.term, write);
        (replica.cut ? stranded : pending).add(proposal);
        commitUnlessHeld();
        return proposal.answer;
    }

    private void commitUnlessHeld() {
        boolean more = !held;
        while (more) {
            more = commitOne();
        }
    }

    private boolean commitOne() {
        boolean led = leader.map(this::replica).filter(r -> !r.cut).isPresent();
        LogProposal proposal = led && hasMajority() ? pending.poll() : null;
        if (proposal == null) {
            return false;
        }
        Optional<KeySpace> next = committed.execute(proposal.txn(committed));
        committed = next.orElse(committed);
        reached().forEach(this::bringUpToDate);
        if (proposal.write != null && !proposal.answered) {
            CommitOutcome outcome = next.isPresent()
                    ? new CommitOutcome.Done(committed.revision(), false)
                    : proposal.write.explainFailure(committed);
            deliverOutcome(proposal, answersToLose > 0 ? new CommitOutcome.Unknown() : outcome);
            answersToLose = Math.max(0, answersToLose - 1);
        }
        return true;
    }

    private void bringUpToDate(MemoryReplica replica) {
        long before = replica.keys.revision();
        replica.keys = committed;
        replica.learn(term, leader);
        outbox.add(() -> replica.watches.advancedFrom(before));
        outbox.add(replica.standings::changed);
    }

    private void deliverOutcome(LogProposal proposal, CommitOutcome answer) {
        proposal.answered = true;
        outbox.add(() -> proposal.answer.complete(answer));
    }

    CompletionStage<Void> confirmedLeader(MemoryReplica replica) {
        return step(() ->
                leader.equals(Optional.of(replica.name)) && replica.standing().isActive()
                        ? confirmed(replica)
                        : unavailable(replica.name + " does not lead"));
    }

    CompletionStage<Void> confirmed(MemoryReplica replica) {
        return step(() -> {
            boolean led = leader.map(this::replica)
                    .filter(r -> !r.cut && r.standing().isActive())
                    .isPresent();
            return led && !replica.cut && hasMajority()
                    ? CompletableFuture.<Void>completedStage(null)
                    : unavailable("no leader, or no majority");
        });
    }

    private static CompletionStage<Void> unavailable(String why) {
        return CompletableFuture.failedStage(new UnavailableException(why));
    }

    private boolean hasMajority() {
        return reached().stream().filter(r -> voters.contains(r.name)).count() > voters.size() / 2;
    }

    private List<MemoryReplica> reached() {
        return replicas.values().stream().filter(replica -> !replica.cut).toList();
    }

    private MemoryReplica replica(String name) {
        MemoryReplica replica = replicas.get(name);
        if (replica == null) {
            throw new IllegalArgumentException("no member " + name);
        }
        return replica;
    }

    private void act(Runnable action) {
        step(() -> {
            action.run();
            return null;
        });
    }

    /** Runs an action under the lock, then runs the callbacks that it queued. */
    private <T> T step(Supplier<T> action) {
        List<Runnable> answered = List.of();
        lock.lock();
        try {
            T result = action.get();
            if (lock.getHoldCount() == 1) {
                answered = List.copyOf(outbox);
                outbox.clear();
            }
            return result;
        } finally {
            lock.unlock();
            answered.forEach(Runnable::run);
        }
    }
}
