package dev.covey.master.elastic;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.DomainSpec;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.OptionalLong;

/**
 * Removes a domain from an elastic cluster.
 *
 * @param cluster id
 * @param name id or name
 * @param revision the expected revision, if any
 */
public record RemoveDomain(String cluster, String name, OptionalLong revision) implements Command {

    @Override
    public Kind kind() {
        return Kind.DOMAIN;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<DomainSpec, NoStatus> old = context.resources().find(Type.DOMAIN, name);
        if (!old.spec().cluster().equals(cluster)) {
            throw new ProblemException(new Problem.NotFound(Kind.DOMAIN, name));
        }
        CommandPreconditions.revision(old, revision);
        return CommandPlan.of(context.newTransaction().delete(old), old.key(), "name " + old.name());
    }
}
