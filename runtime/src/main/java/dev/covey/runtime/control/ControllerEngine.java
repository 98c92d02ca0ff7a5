package dev.covey.runtime.control;

import dev.covey.model.Epoch;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.PlanningScope;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.UnreadableRowException;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.task.ExponentialBackoff;
import dev.covey.runtime.task.StepLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the controllers on the active master for one leader term. Each {@link #step} drains the inbox, reconciles dirty
 * keys and starts commits and effects without waiting for them. Only one thread at a time may call it; the other
 * methods are thread-safe.
 */
public final class ControllerEngine implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerEngine.class);
    private static final Duration SWEEP = Duration.ofMinutes(5);
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration MAX_DRIFT = Duration.ofSeconds(1);
    private static final Duration CATCHING_UP = Duration.ofMillis(5);
    private static final int MAX_COMMITS = 64;
    private static final int MAX_PLANS_A_STEP = 64;
    private static final int MAX_CONDITIONS = 128;
    private static final ExponentialBackoff RETRY_BACKOFF =
            new ExponentialBackoff(Duration.ofMillis(20), Duration.ofSeconds(40));
    private static final int MAX_REASON = 200;

    /**
     * The engine's dependencies.
     *
     * @param cache the shared cache of decoded resources
     */
    public record Dependencies(
            Store store, ResourceCache cache, ClusterTime time, IdGenerator ids, EffectExecutor executor) {}

    private final Epoch epoch;
    private final ControllerRegistry registry;
    private final Dependencies dependencies;
    private final Consumer<CommittedPlan> journal;
    private final EngineInbox inbox;
    private final WorkQueue queue = new WorkQueue();
    private final Set<Controller> allTouched = new LinkedHashSet<>();
    private final RunningEffects effects;
    private @Nullable StoreWatch watch;
    private long sweepAt = Long.MIN_VALUE;
    private long seen;
    private @Nullable Instant timed;
    private long timedAt;
    private int commits;
    private volatile boolean over;

    /**
     * Creates an engine for one leader term; call {@link #start} to run it.
     *
     * @param epoch the epoch of this master's applied claim
     * @param wake called from any thread when there is work for a step
     * @param journal receives each committed plan
     */
    public ControllerEngine(
            Epoch epoch,
            ControllerRegistry registry,
            Dependencies dependencies,
            Runnable wake,
            Consumer<CommittedPlan> journal) {
        this.epoch = epoch;
        this.registry = registry;
        this.dependencies = dependencies;
        this.journal = journal;
        this.inbox = new EngineInbox(wake);
        this.effects = new RunningEffects(
                epoch, dependencies, dependencies.store().view().revision(), inbox, () -> over);
    }

    /** Starts watching the store and schedules every controller's keys for reconciliation. */
    public ControllerEngine start() {
        watchFrom(dependencies.store().view());
        inbox.wake();
        return this;
    }

    private void watchFrom(StoreView view) {
        seen = view.revision();
        watch = dependencies.store().watch(view.revision(), "", batch -> inbox.add(new EngineMessage.Watched(batch)));
        sweepAt = Long.MIN_VALUE;
    }

    /** Requeues a key for a reason outside the store, such as a missed heartbeat. */
    public void requeue(String controller, String key) {
        inbox.add(new EngineMessage.Requeued(controller, key));
    }

    /** Returns whether the engine has stopped permanently. */
    public boolean isOver() {
        return over;
    }

    /** Stops the engine permanently. Running effects are signalled; pending commits may still succeed. */
    public void stop() {
        over = true;
        inbox.wake();
    }

    @Override
    public Duration step(long nanos) {
        inbox.drain(message -> take(message, nanos));
        if (over) {
            end();
            return IDLE;
        }
        queueAllTouched();
        if (inbox.overflowed()) {
            end();
            watchFrom(dependencies.store().view());
        }
        if (nanos >= sweepAt) {
            sweep(nanos);
        }
        queue.wake(nanos);
        return plan(nanos);
    }

    private void end() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }

    private void sweep(long nanos) {
        sweepAt = nanos + SWEEP.toNanos();
        Resources resources = resources();
        for (Controller controller : registry.controllers()) {
            keys(controller, resources).forEach(key -> queue.sweep(queue.work(controller, key)));
        }
    }

    private static Collection<String> keys(Controller controller, Resources resources) {
        return resources.faults().isolate(() -> controller.keys(resources)).orElse(List.of());
    }

    private Resources resources() {
        return new Resources(dependencies.store().view(), dependencies.cache());
    }

    private void take(EngineMessage message, long nanos) {
        switch (message) {
            case EngineMessage.Watched(var batch) -> watched(batch);
            case EngineMessage.Committed(var pendingPlan, var outcome) -> committed(pendingPlan, outcome, nanos);
            case EngineMessage.EffectReported(var source, var update) -> {
                WorkItem work = queue.work(source.controller, source.key);
                work.addUpdate(update);
                queue.add(work);
            }
            case EngineMessage.Requeued(var name, var key) ->
                registry.named(name).ifPresent(c -> queue.add(queue.work(c, key)));
        }
    }

    private void watched(WatchBatch batch) {
        switch (batch) {
            case WatchBatch.Changes changes -> {
                seen = Math.max(seen, changes.revision());
                Resources resources = resources();
                changes.rows().forEach(row -> changed(row, resources));
            }
            case WatchBatch.Bookmark _ -> {}
            case WatchBatch.CutOff _, WatchBatch.Compacted _ ->
                watchFrom(dependencies.store().view());
        }
    }

    private void changed(RowChange change, Resources resources) {
        for (Controller controller : registry.readersOf(change.key())) {
            resources
                    .faults()
                    .isolate(() -> controller.touched(change, resources))
                    .orElse(List.of(Controller.EVERY_KEY))
                    .forEach(key -> touch(controller, key));
        }
    }

    private void touch(Controller controller, String key) {
        if (key.equals(Controller.EVERY_KEY)) {
            allTouched.add(controller);
        } else {
            queue.add(queue.work(controller, key));
        }
    }

    private void queueAllTouched() {
        for (Controller controller : allTouched) {
            keys(controller, resources()).forEach(key -> queue.add(queue.work(controller, key)));
        }
        allTouched.clear();
    }

    private Duration plan(long nanos) {
        StoreView view = dependencies.store().view();
        if (view.revision() < seen) {
            return CATCHING_UP;
        }
        Instant time = dependencies.time().now();
        sweepIfTimeStepped(time, nanos);
        for (int plans = 0; plans < MAX_PLANS_A_STEP && commits < MAX_COMMITS; plans++) {
            Optional<WorkItem> next = queue.next();
            if (next.isEmpty()) {
                break;
            }
            reconcile(next.get(), new ReadTrackingView(view), time, nanos);
        }
        boolean more = inbox.hasMore() || (queue.hasWork() && commits < MAX_COMMITS);
        long due = Math.min(queue.nextTimer(), sweepAt);
        Duration wait = Duration.ofNanos(Math.max(0, due - nanos));
        return more ? Duration.ZERO : wait.compareTo(IDLE) < 0 ? wait : IDLE;
    }

    /** Resyncs all keys after cluster time jumps, because monotonic timers miss such a jump. */
    private void sweepIfTimeStepped(Instant time, long nanos) {
        boolean stepped = timed != null
                && (time.isBefore(timed)
                        || time.isAfter(timed.plusNanos(nanos - timedAt).plus(MAX_DRIFT)));
        if (stepped) {
            sweepAt = nanos;
        }
        if (timed == null || stepped || nanos - timedAt > MAX_DRIFT.toNanos()) {
            timed = time;
            timedAt = nanos;
        }
    }

    private void reconcile(WorkItem work, ReadTrackingView reads, Instant time, long nanos) {
        List<EffectUpdate> news = work.news();
        Resources resources = new Resources(reads, dependencies.cache());
        try {
            ReconcilePlan plan = new PlanningScope(resources)
                    .plan(
                            scoped -> work.controller.reconcile(
                                    work.key, new ReconcileContext(scoped, epoch.toString(), time, nanos, news)),
                            ReconcilePlan::changes);
            registry.check(work.controller, plan);
            PendingPlan pendingPlan = new PendingPlan(work, plan, news, time);
            if (plan.changes().isEmpty()) {
                settled(pendingPlan, nanos);
            } else {
                commit(pendingPlan, reads);
            }
        } catch (UnreadableRowException e) {
            resources.faults().report(e);
            retryLater(work, nanos);
        } catch (RuntimeException e) {
            LOG.error("failed to reconcile {}", work, e);
            retryLater(work, nanos);
        }
    }

    private void commit(PendingPlan pendingPlan, ReadTrackingView reads) {
        ReconcilePlan plan = pendingPlan.plan();
        List<CommitCondition> conditions = reads.asserted(plan.conditions());
        checkAsserted(plan, conditions);
        List<RowMutation> changes = new ArrayList<>(plan.changes());
        changes.add(ClusterTime.row(pendingPlan.time()));
        String why = plan.why();
        StoreTransaction transaction = StoreTransaction.of(
                        conditions,
                        changes,
                        "controller:" + pendingPlan.work().controller.name(),
                        why.substring(0, Math.min(why.length(), MAX_REASON)))
                .under(epoch);
        commits++;
        dependencies
                .store()
                .commit(transaction)
                .whenComplete((outcome, failure) -> inbox.add(new EngineMessage.Committed(
                        pendingPlan, failure == null ? outcome : new CommitOutcome.Unknown())));
    }

    /** Requires a condition on a changed row, so that a plan cannot commit twice after an unknown outcome. */
    private static void checkAsserted(ReconcilePlan plan, List<CommitCondition> conditions) {
        boolean undoes = plan.changes().stream()
                .anyMatch(mutation -> conditions.stream().anyMatch(c -> covers(c, mutation.key())));
        if (!undoes || conditions.size() > MAX_CONDITIONS) {
            throw new IllegalStateException(
                    "a plan must assert a row that it changes, and at most %d in all; this has %d"
                            .formatted(MAX_CONDITIONS, conditions.size()));
        }
    }

    private static boolean covers(CommitCondition condition, String row) {
        return switch (condition) {
            case CommitCondition.RowAt at -> at.key().equals(row);
            case CommitCondition.PrefixUnchanged prefix -> row.startsWith(prefix.prefix());
        };
    }

    private void committed(PendingPlan pendingPlan, CommitOutcome outcome, long nanos) {
        commits--;
        WorkItem work = pendingPlan.work();
        switch (outcome) {
            case CommitOutcome.Done done -> {
                seen = Math.max(seen, done.revision());
                note(pendingPlan, done.revision());
                settled(pendingPlan, nanos);
            }
            case CommitOutcome.Unknown _ -> retryLater(work, nanos);
            case CommitOutcome.NotLeader _ -> giveUp(work, "this member is not the leader");
            case CommitOutcome.Refused(var refusal) -> refused(work, refusal, nanos);
        }
    }

    private void refused(WorkItem work, StoreRefusal refusal, long nanos) {
        switch (refusal) {
            case StoreRefusal.Conflict _ -> retryLater(work, nanos);
            case StoreRefusal.StaleEpoch stale -> giveUp(work, stale.message());
            case StoreRefusal.TooLarge _,
                    StoreRefusal.TooMany _,
                    StoreRefusal.NoSpace _,
                    StoreRefusal.RequestIdReused _,
                    StoreRefusal.Malformed _ -> {
                LOG.error("{} was refused: {}", work, refusal.message());
                retryLater(work, nanos);
            }
        }
    }

    private void giveUp(WorkItem work, String why) {
        LOG.info("stopping the controllers of epoch {}: {}", epoch, why);
        queue.done(work);
        over = true;
    }

    private void note(PendingPlan pendingPlan, long revision) {
        WorkItem work = pendingPlan.work();
        LOG.debug("{} {}: {}", revision, work, pendingPlan.plan().why());
        journal.accept(new CommittedPlan(
                pendingPlan.time(),
                revision,
                work.controller.name(),
                work.key,
                pendingPlan.plan().why()));
    }

    /** Completes a committed or changeless plan: marks its effect updates as handled and starts its effects. */
    private void settled(PendingPlan pendingPlan, long nanos) {
        WorkItem work = pendingPlan.work();
        work.failures = 0;
        work.markHandled(pendingPlan.news());
        effects.markHandled(pendingPlan.news());
        for (Effect effect : pendingPlan.plan().effects()) {
            if (!effects.start(effect, work)) {
                queue.at(work, nanos + RETRY_BACKOFF.first().toNanos());
            }
        }
        pendingPlan
                .plan()
                .requeueAfter()
                .filter(time -> time.compareTo(SWEEP) < 0)
                .ifPresent(time -> queue.at(work, nanos + time.toNanos()));
        queue.done(work);
    }

    private void retryLater(WorkItem work, long nanos) {
        Duration pause = RETRY_BACKOFF.after(work.failures++, dependencies.ids());
        work.dirty = false;
        queue.at(work, nanos + pause.toNanos());
        queue.done(work);
    }
}
