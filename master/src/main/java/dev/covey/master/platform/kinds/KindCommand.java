package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.OptionalLong;
import java.util.function.Function;

/** A command that a kind declares with a function. */
public record KindCommand(Kind kind, String verb, String action, Function<CommandContext, CommandPlan> planner)
        implements Command {

    /** Creates a command that is audited as {@code KIND.VERB}. */
    public KindCommand(Kind kind, String verb, Function<CommandContext, CommandPlan> planner) {
        this(kind, verb, kind.word() + "." + verb, planner);
    }

    /** Returns a command that is audited like another. */
    static Command like(Command command, Function<CommandContext, CommandPlan> planner) {
        return new KindCommand(command.kind(), command.verb(), command.action(), planner);
    }

    /** Returns a command that is refused unless its target has the expected revision, if one is given. */
    static Command conditional(Command command, Type<?, ?> type, String target, OptionalLong revision) {
        return revision.isEmpty()
                ? command
                : like(command, context -> {
                    Resource<?, ?> resource = context.actor().find(context.resources(), type, target);
                    CommandPreconditions.revision(resource, revision);
                    CommandPlan plan = command.plan(context);
                    plan.builder().expect(resource.key().specRow(), resource.revision());
                    return plan;
                });
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        return planner.apply(context);
    }
}
