package dev.covey.master.vpn.assignments;

import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.platform.dispatch.DispatchMailbox;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.master.vpn.assignments.NodeLedger.BatchResult;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Epoch;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.RowFaults;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.task.ExponentialBackoff;
import dev.covey.wire.v1.UsageBatch;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits VPN users' traffic to the store exactly once. Batches are summed in memory and committed every ten seconds,
 * or immediately when a user crosses a limit. One transaction checks each node's usage mark, advances it and writes the
 * counters. Only one transaction is in flight at a time. If its outcome is unknown, it is retried unchanged, and the
 * marks show whether it was applied. Not thread-safe.
 */
final class UsageLedger {
    private static final Logger LOG = LoggerFactory.getLogger(UsageLedger.class);
    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final ExponentialBackoff AGAIN =
            new ExponentialBackoff(Duration.ofMillis(200), Duration.ofSeconds(10));
    /** A worker reads its core every second. */
    private static final Duration REPORTED_WITHIN = Duration.ofMillis(1300);

    private static final int MAX_NODES = 100;
    private static final int MAX_FORMER_OWNERS = 100_000;

    /**
     * Pending users per node at which batches wait. Twice this, plus the marks, must stay below
     * {@link dev.covey.runtime.store.StoreTransaction#MAX_CHANGES}.
     */
    private static final int MANY_USERS = 1_000;

    private final Epoch epoch;
    private final Store store;
    private final RowFaults faults;
    private final IdGenerator ids;
    private final DispatchMailbox mailbox;
    private final UserCatalog catalog;
    private final Supplier<LocalDate> today;
    private final Consumer<String> counted;
    private final Map<String, NodeLedger> nodes = new HashMap<>();
    private final Map<Long, UsageCounter> counters = new HashMap<>();

    /** Uncommitted weighted bytes, by user. */
    private final Map<Long, Long> outstanding = new HashMap<>();

    /** The owners of recently deleted users, by number. Workers report a user's last traffic after the deletion. */
    private final SequencedMap<Long, String> formerOwners = new LinkedHashMap<>();

    private final Set<RowMutation> deletions = new HashSet<>();
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    /** Somebody who waits for the commit of all batches that arrive until a monotonic time. */
    private record Waiter(long until, Runnable done) {}

    private @Nullable PendingUsageCommit commit;
    private boolean asking;
    private boolean urgent;

    /** Arrival time of the oldest batch not yet in a transaction. */
    private long oldest = Long.MAX_VALUE;

    private int failures;
    private long notBefore = Long.MIN_VALUE;

    /**
     * Creates a ledger for one leader term.
     *
     * @param counted receives the id of each node whose mark has advanced in the store
     */
    UsageLedger(
            Epoch epoch,
            Store store,
            RowFaults faults,
            IdGenerator ids,
            DispatchMailbox mailbox,
            UserCatalog catalog,
            Supplier<LocalDate> today,
            Consumer<String> counted) {
        this.epoch = epoch;
        this.store = store;
        this.faults = faults;
        this.ids = ids;
        this.mailbox = mailbox;
        this.catalog = catalog;
        this.today = today;
        this.counted = counted;
    }

    /** Returns a node's committed usage mark. */
    UsageMark committed(String node) {
        return ledger(node).committed();
    }

    /**
     * An unreadable mark counts as none, and the next commit replaces it. That may count a node's last batches twice.
     * Refusing the node instead would leave all its users connected, whatever happens to them.
     */
    private NodeLedger ledger(String id) {
        return nodes.computeIfAbsent(id, node -> {
            Optional<StoreRow> row = store.view().get(UsageMark.row(node));
            UsageMark mark = row.flatMap(stored -> faults.isolate(() -> UsageMark.read(stored)))
                    .orElse(UsageMark.NONE);
            return new NodeLedger(node, mark, row.map(StoreRow::modRevision).orElse(0L));
        });
    }

    /** Returns whether a batch was added before. */
    boolean has(String node, UsageBatch batch) {
        return ledger(node).summed().covers(batch.getCoreEpoch(), batch.getSeq());
    }

    /** Adds a batch to the pending sums. */
    BatchResult take(String node, UsageBatch batch, int coefficientMilli, long nanos, Instant now) {
        NodeLedger ledger = ledger(node);
        BatchResult result = ledger.take(
                batch,
                coefficientMilli,
                n -> catalog.account(n).isPresent() || formerOwners.containsKey(n) || isInTrash(n),
                nanos,
                now);
        if (result != BatchResult.KNOWN_ALREADY) {
            batch.getBytesList().forEach(b -> checkLimit(b.getNumber(), NodeLedger.weighted(b, coefficientMilli)));
            urgent |= ledger.users() >= MANY_USERS;
            oldest = Math.min(oldest, ledger.since());
        }
        return result;
    }

    /** Whether a node has so much to commit that its next batch must wait. */
    boolean isFull(String node) {
        return ledger(node).users() >= MANY_USERS;
    }

    private void checkLimit(long number, long bytes) {
        Optional<UserAssignment> account = catalog.account(number);
        if (account.isEmpty() || bytes <= 0) {
            return;
        }
        long more = outstanding.merge(number, bytes, Long::sum);
        long limit = account.get().limit();
        if (limit > 0 && account.get().allowed()) {
            urgent |= counter(number).weighted() + more >= limit;
        }
    }

    /** An unreadable counter counts as zero, and stays out of {@link #counters} so that nothing overwrites it. */
    private UsageCounter counter(long number) {
        return faults.isolate(() -> counters.computeIfAbsent(number, n -> UsageCounter.of(store.view(), n)))
                .orElse(new UsageCounter(0, 0, 0));
    }

    /**
     * Deletes the counter of a deleted user, unless the trash has the user. That user may return, so their last traffic
     * still counts.
     *
     * @param owner the id of the administrator who is still charged for their traffic; empty for none
     */
    void forgetUser(long number, String owner) {
        boolean trashed = isInTrash(number);
        if (owner.isEmpty() && !trashed) {
            dropTraffic(number);
        } else {
            formerOwners.put(number, owner);
        }
        if (formerOwners.size() > MAX_FORMER_OWNERS) {
            dropTraffic(formerOwners.pollFirstEntry().getKey());
        }
        outstanding.remove(number);
        if (!trashed) {
            counters.remove(number);
            deletions.add(new RowMutation.Delete(UsageCounter.row(number)));
        }
    }

    private void dropTraffic(long number) {
        nodes.values().forEach(node -> node.forget(number));
        counters.remove(number);
    }

    private boolean isInTrash(long number) {
        return TrashRows.holds(store.view(), UsageCounter.row(number));
    }

    /** Deletes the mark of a deleted node. */
    void forgetNode(String node) {
        nodes.remove(node);
        deletions.add(new RowMutation.Delete(UsageMark.row(node)));
    }

    /** Deletes a counter if its user no longer exists. */
    void forgetOrphan(StoreRow counter) {
        UsageCounter.number(counter.key())
                .filter(n -> catalog.account(n).isEmpty())
                .ifPresent(n -> forgetUser(n, formerOwners.getOrDefault(n, "")));
    }

    /** Deletes the marks of nodes that no longer exist. */
    void forgetMarks(StoreView view, Set<String> nodeIds) {
        for (StoreRow row : view.list(UsageMark.PREFIX)) {
            if (!nodeIds.contains(row.id())) {
                forgetNode(row.id());
            }
        }
    }

    /** Commits without delay for a moment, and runs an action once the traffic until now is in the store. */
    void catchUp(long nanos, Runnable done) {
        waiters.add(new Waiter(nanos + REPORTED_WITHIN.toNanos(), done));
    }

    /** Commits pending usage if it is due. */
    void flush(long nanos) {
        while (commit == null && !waiters.isEmpty() && waiters.element().until() <= Math.min(nanos, oldest)) {
            waiters.remove().done().run();
        }
        urgent |= !waiters.isEmpty() && oldest != Long.MAX_VALUE;
        if (asking || nanos < notBefore) {
            return;
        }
        if (commit == null && isDue(nanos)) {
            commit = prepare();
        }
        if (commit != null) {
            send(commit, nanos);
        }
    }

    private boolean isDue(long nanos) {
        return urgent || !deletions.isEmpty() || (oldest != Long.MAX_VALUE && nanos - oldest >= EVERY.toNanos());
    }

    /** Returns the delay until the next commit; empty if none can be scheduled. */
    Optional<Duration> due(long nanos) {
        if (asking) {
            return Optional.empty();
        }
        if (commit != null || urgent || !deletions.isEmpty()) {
            return Optional.of(Duration.ofNanos(Math.max(0, notBefore - nanos)));
        }
        if (!waiters.isEmpty()) {
            return Optional.of(Duration.ofNanos(Math.max(0, waiters.element().until() - nanos)));
        }
        return oldest == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, oldest + EVERY.toNanos() - nanos)));
    }

    private PendingUsageCommit prepare() {
        urgent = false;
        List<NodeLedger> dirty = nodes.values().stream()
                .filter(NodeLedger::isDirty)
                .sorted(Comparator.comparingLong(NodeLedger::since).thenComparing(n -> n.node))
                .toList();
        Map<NodeLedger, PendingUsageCommit.Part> parts = new LinkedHashMap<>();
        int users = 0;
        for (NodeLedger node : dirty) {
            users += node.users();
            if (!parts.isEmpty() && (users > MANY_USERS || parts.size() >= MAX_NODES)) {
                urgent = true;
                break;
            }
            parts.put(node, new PendingUsageCommit.Part(node.summed(), node.handOver()));
        }
        oldest = nodes.values().stream().mapToLong(NodeLedger::since).min().orElse(Long.MAX_VALUE);
        // A row is written or deleted in one request, not both.
        return new PendingUsageCommit(
                parts, parts.isEmpty() ? deletions.stream().limit(MANY_USERS).toList() : List.of());
    }

    private void send(PendingUsageCommit going, long nanos) {
        asking = true;
        Map<Long, UsageCounter> totals = going.counters(this::counter);
        totals.keySet()
                .removeIf(number ->
                        (catalog.account(number).isEmpty() && !isInTrash(number)) || !counters.containsKey(number));
        LongFunction<String> ownerOf = number -> catalog.account(number)
                .map(UserAssignment::owner)
                .orElseGet(() -> formerOwners.getOrDefault(number, ""));
        store.commit(going.transaction(epoch, totals, ownerOf, store.view(), today.get()))
                .whenComplete((answer, failure) -> mailbox.post(() -> {
                    asking = false;
                    notBefore = nanos + AGAIN.after(failures++, ids).toNanos();
                    answered(going, totals, failure == null ? answer : new CommitOutcome.Unknown());
                }));
    }

    private void answered(PendingUsageCommit going, Map<Long, UsageCounter> totals, CommitOutcome outcome) {
        switch (outcome) {
            case CommitOutcome.Done done -> onCommitted(going, totals, done.revision());
            case CommitOutcome.Refused(StoreRefusal.Conflict _) -> resolveConflict(going, totals);
            case CommitOutcome.Refused(var refusal) -> LOG.warn("traffic is not counted yet: {}", refusal);
            case CommitOutcome.NotLeader _, CommitOutcome.Unknown _ ->
                LOG.info("traffic is not counted yet: {}", outcome);
        }
    }

    /** Handles a conflict: an earlier attempt was committed, or a mark was rewritten or deleted. */
    private void resolveConflict(PendingUsageCommit going, Map<Long, UsageCounter> totals) {
        StoreView view = store.view();
        Map<NodeLedger, PendingUsageCommit.Part> left = new LinkedHashMap<>();
        long revision = 0;
        for (Map.Entry<NodeLedger, PendingUsageCommit.Part> entry :
                going.parts().entrySet()) {
            NodeLedger node = entry.getKey();
            Optional<StoreRow> row = view.get(UsageMark.row(node.node));
            Optional<UsageMark> mark = row.flatMap(stored -> faults.isolate(() -> UsageMark.read(stored)));
            if (mark.equals(Optional.of(entry.getValue().mark()))) {
                revision = row.get().modRevision();
            } else if (row.map(StoreRow::modRevision).orElse(0L) == node.rowRevision()) {
                left.put(node, entry.getValue());
            } else if (mark.equals(Optional.of(node.committed()))) {
                // A rotation of the database's key writes every row again, with the same content.
                node.committed(node.committed(), row.get().modRevision());
                left.put(node, entry.getValue());
            } else {
                LOG.warn("the usage mark of node {} changed; resuming from it", node.node);
                nodes.remove(node.node, node);
                counted.accept(node.node);
            }
        }
        if (revision > 0) {
            onCommitted(going, totals, revision);
        } else {
            commit = new PendingUsageCommit(left, going.deletions());
        }
    }

    private void onCommitted(PendingUsageCommit going, Map<Long, UsageCounter> totals, long revision) {
        commit = null;
        failures = 0;
        notBefore = Long.MIN_VALUE;
        counters.putAll(totals);
        going.deletions().forEach(deletions::remove);
        going.parts().forEach((node, part) -> {
            node.committed(part.mark(), revision);
            part.sums().forEach((n, sum) -> settle(n, sum.weighted));
            counted.accept(node.node);
        });
    }

    private void settle(long number, long bytes) {
        long left = outstanding.getOrDefault(number, 0L) - bytes;
        if (left > 0) {
            outstanding.put(number, left);
        } else {
            outstanding.remove(number);
        }
    }
}
