package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.runtime.resource.TransactionBuilder;

/** Publishes ACME challenge responses for all masters to serve; an empty set removes them. */
public record AnswerChallenges(ChallengeAnswers answers) implements Command {

    @Override
    public Kind kind() {
        return Kind.CLUSTER;
    }

    @Override
    public String verb() {
        return "answer-challenges";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        TransactionBuilder builder = context.newTransaction();
        if (answers.byToken().isEmpty()) {
            builder.delete(ChallengeAnswers.ROW);
        } else {
            builder.put(answers.put());
        }
        return CommandPlan.of(
                builder,
                OwnClusterLookup.cluster(context).key(),
                answers.byToken().size() + " answers");
    }
}
