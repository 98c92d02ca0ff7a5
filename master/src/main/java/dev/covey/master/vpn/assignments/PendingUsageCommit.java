package dev.covey.master.vpn.assignments;

import dev.covey.master.cluster.administrators.OwnerTraffic;
import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.vpn.assignments.NodeLedger.Sum;
import dev.covey.master.vpn.history.TrafficTable;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Epoch;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Traffic totals that are being committed to the store. The same transaction is retried unchanged until its outcome is
 * known.
 *
 * @param parts by node
 * @param deletions rows of users and nodes that are gone
 */
record PendingUsageCommit(Map<NodeLedger, Part> parts, List<RowMutation> deletions) {
    /**
     * One node's usage.
     *
     * @param mark the node's usage mark after the commit
     */
    record Part(UsageMark mark, Map<Long, Sum> sums) {}

    /** Returns each user's counter after the commit. */
    Map<Long, UsageCounter> counters(LongFunction<UsageCounter> before) {
        Map<Long, UsageCounter> counters = new TreeMap<>();
        Map<Long, Long> most = new HashMap<>();
        parts.forEach((node, part) -> part.sums().forEach((number, sum) -> {
            UsageCounter old = counters.computeIfAbsent(number, before::apply);
            long bytes = sum.up + sum.down;
            UsageCounter next = old.plus(sum.up, sum.down, sum.weighted);
            // An app that tests its servers sends a little to each.
            boolean busiest = bytes > most.getOrDefault(number, 0L);
            most.merge(number, bytes, Math::max);
            counters.put(
                    number,
                    part.mark()
                            .countedAt()
                            .filter(_ -> busiest)
                            .map(at -> next.countedAt(at, node.node))
                            .orElse(next));
        }));
        return counters;
    }

    /**
     * Asserts that the marks are unchanged, and writes marks, counters and history at one revision.
     *
     * @param counters lacks the users who have been deleted for good
     * @param ownerOf returns the id of a user's owner; empty for none
     */
    StoreTransaction transaction(
            Epoch epoch,
            Map<Long, UsageCounter> counters,
            LongFunction<String> ownerOf,
            StoreView view,
            LocalDate today) {
        Map<String, Long> byOwner = new TreeMap<>();
        parts.values()
                .forEach(part -> part.sums()
                        .forEach((number, sum) -> byOwner.merge(ownerOf.apply(number), sum.weighted, Long::sum)));
        byOwner.remove("");
        TrafficTable history = new TrafficTable();
        List<CommitCondition> conditions = new ArrayList<>();
        List<RowMutation> changes = new ArrayList<>();
        parts.forEach((node, part) -> {
            conditions.add(new CommitCondition.RowAt(UsageMark.row(node.node), node.rowRevision()));
            changes.add(part.mark().put(node.node));
            part.sums().forEach((number, sum) -> {
                if (counters.containsKey(number)) {
                    history.add(number, node.node, new UsageCounter(sum.up, sum.down, sum.weighted));
                }
            });
        });
        counters.forEach((number, counter) -> changes.add(counter.put(number)));
        byOwner.forEach((owner, bytes) -> changes.add(OwnerTraffic.add(view, owner, bytes)));
        history.append(view.revision(), today).ifPresent(changes::add);
        changes.addAll(deletions);
        String reason = "traffic of " + parts.size() + " nodes";
        return StoreTransaction.of(conditions, changes, "dispatch", reason).under(epoch);
    }
}
