package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTransaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Commands that are committed in one transaction. Each is planned on the result of those before it, and one that is
 * refused does not stop the others. For one thread at a time.
 */
final class CommandBatch implements Command {

    /** Leaves room for the batch's own audit entry and the cluster time. */
    private static final int MAX_ROWS = StoreTransaction.MAX_CHANGES - 8;

    /**
     * A write to one resource.
     *
     * @param command a request that was refused at once has a command that throws that refusal
     */
    record Entry(String name, Command command) {}

    private final List<Entry> entries;
    private final boolean auditsEach;
    private final List<BulkResultView.Item> results = new ArrayList<>();
    private final Map<String, RowMutation> changes = new LinkedHashMap<>();
    private final Set<CommitCondition> conditions = new LinkedHashSet<>();
    private KeySpace after = KeySpace.EMPTY;

    /**
     * Creates a batch of at least one entry.
     *
     * @param auditsEach false to write one audit entry for the whole batch
     */
    CommandBatch(List<Entry> entries, boolean auditsEach) {
        this.entries = entries;
        this.auditsEach = auditsEach;
    }

    @Override
    public Kind kind() {
        return entries.getFirst().command().kind();
    }

    @Override
    public String verb() {
        return entries.getFirst().command().verb();
    }

    @Override
    public Optional<String> serializationKey() {
        return entries.getFirst().command().serializationKey();
    }

    @Override
    public boolean isAudited() {
        return !auditsEach;
    }

    /** Each entry has passed the check by itself. */
    @Override
    public boolean isEssential() {
        return true;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        results.clear();
        changes.clear();
        conditions.clear();
        after = context.resources().view().keys();
        // The shared cache must not learn rows of revisions that never exist.
        ResourceCache cache = new ResourceCache();
        for (Entry entry : entries) {
            try {
                results.add(add(entry, context.with(new Resources(new KeySpaceView(after), cache)), context));
            } catch (ProblemException e) {
                results.add(BulkResultView.Item.failed(entry.name(), e.problem()));
            }
        }
        List<BulkResultView.Item> changed = results.stream()
                .filter(item -> item.outcome() == BulkResultView.Outcome.CHANGED)
                .toList();
        return CommandPlan.of(
                context.newTransaction().addAll(conditions, changes.values()),
                new Key(
                        kind(),
                        changed.stream()
                                .findFirst()
                                .flatMap(BulkResultView.Item::id)
                                .orElse("none")),
                changed.size() + " in bulk: "
                        + changed.stream().map(BulkResultView.Item::name).collect(Collectors.joining(", ")));
    }

    private BulkResultView.Item add(Entry entry, CommandContext context, CommandContext base) {
        CommandPlan plan = context.plan(entry.command());
        TransactionBuilder builder = plan.builder();
        if (builder.isEmpty()) {
            return BulkResultView.Item.done(entry.name(), plan.subject(), false);
        }
        if (auditsEach) {
            context.audit(entry.command(), plan);
        }
        List<RowMutation> rows = builder.changes();
        if (!plan.last()
                || changes.size() + rows.size() > MAX_ROWS
                || conditions.size() + builder.conditions().size() > MAX_ROWS) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_changes", "This changes too much for a bulk request. Send it alone."));
        }
        builder.conditions()
                .forEach(each -> require(each, base.resources().view().revision()));
        rows.forEach(row -> changes.put(row.key(), row));
        after = after.apply(PreparedTransaction.writes(rows));
        return BulkResultView.Item.done(entry.name(), plan.subject(), true);
    }

    /** Restates a condition for the revision that the batch has read. Its own writes need none. */
    private void require(CommitCondition condition, long revision) {
        switch (condition) {
            case CommitCondition.RowAt row when changes.containsKey(row.key()) -> {}
            case CommitCondition.RowAt row -> conditions.add(row);
            case CommitCondition.PrefixUnchanged(String prefix, long _) ->
                conditions.add(new CommitCondition.PrefixUnchanged(prefix, revision));
        }
    }

    /** Returns the results of the last plan, one for each entry. */
    List<BulkResultView.Item> results() {
        return List.copyOf(results);
    }

    /** Returns the resources as the last plan would leave them. */
    Resources after() {
        return new Resources(new KeySpaceView(after));
    }
}
