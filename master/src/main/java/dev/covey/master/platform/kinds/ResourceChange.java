package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * The transaction in which one resource is written. A kind's rules read the context, add rows and conditions to the
 * builder, or refuse by throwing {@link ProblemException}. They may run several times, so they do nothing else.
 */
public record ResourceChange(Key key, CommandContext context, TransactionBuilder builder) {

    /** Begins an empty change. */
    static ResourceChange of(Key key, CommandContext context) {
        return new ResourceChange(key, context, context.newTransaction());
    }

    /** Returns the resources before the change. */
    public Resources resources() {
        return context.resources();
    }

    /** Deletes a resource, and returns the change as a plan. */
    public CommandPlan delete(Resource<?, ?> resource) {
        builder.delete(resource);
        return plan("name " + resource.name());
    }

    /** Returns the change as a plan, with a line for the audit log. */
    public CommandPlan plan(String detail) {
        return CommandPlan.of(builder, key, detail);
    }
}
