package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Commands that are committed in one transaction. Each is planned on the result of those before it, and one that is
 * refused does not stop the others. For one thread at a time.
 */
final class CommandBatch implements Command {

    /** How many entries a batch should have. */
    static final int SIZE = 100;

    /** Larger changes get one audit entry per batch, so that they do not displace the whole log. */
    private static final int MAX_AUDITED_SINGLY = 1000;

    /** Leaves room for the batch's own audit entry, the cluster time and the progress of an operation. */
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

    /**
     * Creates a batch of at least one entry.
     *
     * @param total the number of entries in all batches of the change
     */
    CommandBatch(List<Entry> entries, int total) {
        this.entries = entries;
        this.auditsEach = auditsEach(total);
    }

    static boolean auditsEach(int total) {
        return total <= MAX_AUDITED_SINGLY;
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
        PendingChanges pending = new PendingChanges(context.resources().view());
        CommandContext after = context.with(context.resources().at(pending));
        for (Entry entry : entries) {
            try {
                results.add(add(entry, after, pending));
            } catch (ProblemException e) {
                results.add(BulkResultView.Item.failed(entry.name(), e.problem()));
            }
        }
        List<BulkResultView.Item> changed = results.stream()
                .filter(item -> item.outcome() == BulkResultView.Outcome.CHANGED)
                .toList();
        return CommandPlan.of(
                context.newTransaction().addAll(pending.conditions(), pending.changes()),
                new Key(
                        kind(),
                        changed.stream()
                                .findFirst()
                                .flatMap(BulkResultView.Item::id)
                                .orElse("none")),
                changed.size() + " in bulk: "
                        + changed.stream().map(BulkResultView.Item::name).collect(Collectors.joining(", ")));
    }

    private BulkResultView.Item add(Entry entry, CommandContext context, PendingChanges pending) {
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
                || !pending.allows(builder.conditions())
                || pending.changes().size() + rows.size() > MAX_ROWS
                || pending.conditions().size() + builder.conditions().size() > MAX_ROWS) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_changes", "This changes too much for a bulk request. Send it alone."));
        }
        List<String> losses = context.dataLoss().losses(context.resources(), rows);
        pending.add(builder.conditions(), rows);
        return BulkResultView.Item.done(entry.name(), plan.subject(), true).destroying(losses);
    }

    /** Returns the results of the last plan, one for each entry. */
    List<BulkResultView.Item> results() {
        return List.copyOf(results);
    }
}
