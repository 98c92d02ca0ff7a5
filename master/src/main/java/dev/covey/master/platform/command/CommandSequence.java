package dev.covey.master.platform.command;

import dev.covey.model.Kind;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import java.util.function.Consumer;

/** Commands that are planned one on the result of the other, and committed as one transaction. For one thread. */
public class CommandSequence {
    private final CommandContext base;
    private final PendingChanges pending;
    private final CommandContext context;

    /** Begins without changes. The parts ask for no confirmation, because the whole is checked. */
    public CommandSequence(CommandContext base) {
        this.base = base;
        this.pending = new PendingChanges(base.resources().view());
        this.context = new CommandContext(base.resources().at(pending), base.now(), base.ids(), base.actor());
    }

    /** Returns a context that shows all changes so far. */
    public CommandContext context() {
        return context;
    }

    /** Returns the resources after all changes so far. */
    public Resources resources() {
        return context.resources();
    }

    /** Adds a command, and returns the id of its subject. */
    public String add(Command command) {
        CommandPlan plan = context.planPart(command);
        add(plan.builder());
        return plan.subject().id();
    }

    /** Adds a transaction that was built on {@link #context}. */
    public void add(TransactionBuilder builder) {
        pending.add(builder.conditions(), builder.changes());
    }

    /** Adds what a function writes to a new transaction. */
    public void write(Consumer<TransactionBuilder> work) {
        TransactionBuilder builder = context.newTransaction();
        work.accept(builder);
        add(builder);
    }

    /** Returns a name that no resource of a kind has: the wanted one, or that with a number. */
    public String freeName(Kind kind, String wanted) {
        return resources().freeName(kind, wanted);
    }

    /** Returns all changes as one transaction. */
    public TransactionBuilder transaction() {
        return base.newTransaction().addAll(pending.conditions(), pending.changes());
    }
}
