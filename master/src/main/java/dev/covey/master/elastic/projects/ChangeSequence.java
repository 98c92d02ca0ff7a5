package dev.covey.master.elastic.projects;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.model.Key;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import java.util.function.UnaryOperator;

/** The changes to a project that are committed as one transaction. For one thread. */
final class ChangeSequence extends CommandSequence {
    ChangeSequence(CommandContext base) {
        super(base);
    }

    /** Changes the specification of the project with this id, unless the function returns the same. */
    void updateProject(String id, UnaryOperator<ProjectSpec> change) {
        var project = resources().require(ElasticKinds.PROJECT, id);
        ProjectSpec next = change.apply(project.spec());
        if (!next.equals(project.spec())) {
            write(builder -> builder.update(project, next));
        }
    }

    /** Returns all changes as the plan of a command about the project with this id. */
    CommandPlan plan(String project, String detail) {
        return CommandPlan.of(transaction(), new Key(ElasticKinds.PROJECT, project), detail);
    }
}
