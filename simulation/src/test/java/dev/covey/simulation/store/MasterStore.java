package dev.covey.simulation.store;

import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.simulation.time.SimulatedProcess;
import dev.covey.simulation.trace.SimulationTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The store as the process of one master sees it: everything takes a moment, and nothing comes after the process has
 * ended. For one thread.
 */
public final class MasterStore implements Store, StoreLeadership {

    private static final Duration HOP = Duration.ofMillis(1);

    /** After which a write that is not answered has an unknown outcome. */
    private static final Duration MAX_WRITE = Duration.ofSeconds(5);

    private final String member;
    private final MemoryStore inner;
    private final InjectedBug bug;
    private final SimulatedProcess process;
    private final SimulationTrace trace;
    private final EpochWriterChecker checker;
    private final List<SlowWatch> watches = new ArrayList<>();
    private final List<Consumer<LeadershipState>> listeners = new ArrayList<>();
    private int opened;
    private boolean deaf;
    private boolean behind;
    private boolean atOnce;

    /** The store of a member for a process that has just begun. */
    public MasterStore(
            String member,
            SimulatedRaftGroup group,
            SimulatedProcess process,
            SimulationTrace trace,
            EpochWriterChecker checker) {
        this.member = member;
        this.inner = group.cluster().store(member);
        this.bug = group.flaw();
        this.process = process;
        this.trace = trace;
        this.checker = checker;
    }

    /** From now on the process is not told who leads; when it asks, it hears the truth. */
    public void deafen() {
        deaf = true;
    }

    /** It hears again, first of all what it missed. */
    public void undeafen() {
        deaf = false;
        listeners.forEach(listener -> process.later(HOP, () -> listener.accept(inner.leadershipState())));
    }

    /** From now on changes wait in front of the process's watches. */
    public void fallBehind() {
        behind = true;
    }

    /** The watches that lost anything meanwhile are cut off, as too slow ones are. */
    public void cutOffWatches() {
        behind = false;
        List.copyOf(watches).forEach(SlowWatch::cutOff);
    }

    /**
     * Does something that waits for confirmations on the spot, as a thread of its own would: they take no time
     * meanwhile.
     */
    public void withoutWaiting(Runnable what) {
        atOnce = true;
        try {
            what.run();
        } finally {
            atOnce = false;
        }
    }

    @Override
    public StoreView view() {
        return inner.view();
    }

    @Override
    public CompletionStage<StoreView> confirmedView() {
        return atOnce ? inner.confirmedView() : slowly(inner::confirmedView);
    }

    @Override
    public CompletionStage<CommitOutcome> commit(StoreTransaction request) {
        CompletableFuture<CommitOutcome> answer = new CompletableFuture<>();
        process.later(
                HOP, () -> inner.commit(bug.on(request)).thenAccept(a -> process.later(HOP, () -> answer.complete(a))));
        process.later(MAX_WRITE, () -> answer.complete(new CommitOutcome.Unknown()));
        return answer.thenApply(known -> {
            note(request, known);
            return known;
        });
    }

    private void note(StoreTransaction request, CommitOutcome outcome) {
        switch (outcome) {
            case CommitOutcome.Done done -> {
                if (request.epoch() != null) {
                    checker.wrote(this, request.epoch(), done.revision());
                }
            }
            case CommitOutcome.Refused(StoreRefusal.Conflict _) -> {}
            case CommitOutcome.Refused(StoreRefusal.StaleEpoch _) ->
                say(
                        request,
                        "is refused: its epoch is %s, but the claim is that of %s"
                                .formatted(
                                        request.epoch(),
                                        LeaderClaim.of(view().keys())
                                                .map(c -> c.node() + " in " + c.epoch())
                                                .orElse("nobody")));
            case CommitOutcome.Refused(var refusal) -> say(request, "is refused: " + refusal);
            case CommitOutcome.NotLeader _ -> say(request, "is not submitted: it does not lead");
            case CommitOutcome.Unknown _ -> say(request, "has an unknown outcome");
        }
    }

    private void say(StoreTransaction request, String what) {
        trace.say("master " + member, "the write of %s (%s) %s".formatted(request.actor(), request.reason(), what));
    }

    @Override
    public StoreWatch watch(KeyRange keys, long after, Consumer<WatchBatch> consumer) {
        SlowWatch watch = new SlowWatch(opened++, consumer, taker -> inner.watch(keys, after, taker));
        watches.add(watch);
        return watch;
    }

    @Override
    public StoreLeadership leadership() {
        return this;
    }

    @Override
    public LeadershipState leadershipState() {
        return inner.leadershipState();
    }

    @Override
    public Registration onChange(Consumer<LeadershipState> consumer) {
        listeners.add(consumer);
        return inner.onChange(state -> process.later(HOP, () -> {
            if (!deaf) {
                consumer.accept(state);
            }
        }));
    }

    @Override
    public CompletionStage<Void> confirm() {
        return atOnce ? inner.confirm() : slowly(inner::confirm);
    }

    private <T> CompletionStage<T> slowly(Supplier<CompletionStage<T>> ask) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        process.later(
                HOP,
                () -> ask.get()
                        .whenComplete((value, failure) -> process.later(HOP, () -> end(answer, value, failure))));
        return answer;
    }

    private static <T> void end(CompletableFuture<T> answer, T value, Throwable failure) {
        if (failure == null) {
            answer.complete(value);
        } else {
            answer.completeExceptionally(failure);
        }
    }

    @Override
    public String toString() {
        return member;
    }

    /** Delivers a moment later, in an order that does not depend on who was told first. */
    private final class SlowWatch implements StoreWatch {
        private final String rank;
        private final Consumer<WatchBatch> consumer;
        private final StoreWatch inner;
        private long delivered;
        private boolean lost;
        private boolean closed;

        SlowWatch(int number, Consumer<WatchBatch> consumer, Function<Consumer<WatchBatch>, StoreWatch> opening) {
            this.rank = " watch %06d".formatted(number);
            this.consumer = consumer;
            this.inner = opening.apply(this::take);
        }

        void take(WatchBatch batch) {
            if (behind) {
                lost = true;
                return;
            }
            if (batch instanceof WatchBatch.Changes changes) {
                delivered = changes.revision();
            }
            process.later(HOP, rank, () -> give(batch));
        }

        private void give(WatchBatch batch) {
            if (!closed) {
                consumer.accept(batch);
            }
        }

        void cutOff() {
            if (lost) {
                WatchBatch last = new WatchBatch.CutOff(delivered);
                process.later(HOP, rank, () -> {
                    give(last);
                    close();
                });
            }
        }

        @Override
        public void requestBookmark() {
            inner.requestBookmark();
        }

        @Override
        public void close() {
            closed = true;
            watches.remove(this);
            inner.close();
        }
    }
}
