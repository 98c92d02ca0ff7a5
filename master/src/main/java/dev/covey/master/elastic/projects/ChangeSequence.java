package dev.covey.master.elastic.projects;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Commands that are planned one on the result of the other, and committed as one transaction. For one thread. */
final class ChangeSequence {

    private final CommandContext base;
    private final PendingChanges pending;
    private final CommandContext context;

    ChangeSequence(CommandContext base) {
        this.base = base;
        this.pending = new PendingChanges(base.resources().view());
        // A project's plan says by itself which data is lost.
        this.context = new CommandContext(base.resources().at(pending), base.now(), base.ids(), base.actor());
    }

    /** Returns a context that shows all changes so far. */
    CommandContext context() {
        return context;
    }

    Resources resources() {
        return context.resources();
    }

    /** Adds a command, and returns the id of its subject. */
    String add(Command command) {
        CommandPlan plan = context.planPart(command);
        add(plan.builder());
        return plan.subject().id();
    }

    void add(TransactionBuilder builder) {
        pending.add(builder.conditions(), builder.changes());
    }

    /** Changes the specification of the project with this id, unless the function returns the same. */
    void updateProject(String id, UnaryOperator<ProjectSpec> change) {
        var project = resources().require(ElasticKinds.PROJECT, id);
        ProjectSpec next = change.apply(project.spec());
        if (!next.equals(project.spec())) {
            add(context.newTransaction().update(project, next));
        }
    }

    /** Returns a name that no resource of a kind has: the wanted one, or that with a number. */
    String freeName(Kind kind, String wanted) {
        String base = DisplayNames.prefix(wanted, DisplayNames.MAX_LENGTH - 8);
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> number == 1 ? base : base + "-" + number)
                .filter(name -> resources().view().get(Key.nameRow(kind, name)).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /** Returns all changes as the plan of a command about the project with this id. */
    CommandPlan plan(String project, String detail) {
        return CommandPlan.of(
                base.newTransaction().addAll(pending.conditions(), pending.changes()),
                new Key(ElasticKinds.PROJECT, project),
                detail);
    }
}
