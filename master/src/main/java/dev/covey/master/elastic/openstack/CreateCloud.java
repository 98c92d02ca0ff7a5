package dev.covey.master.elastic.openstack;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.elastic.CloudSpec;
import dev.covey.model.elastic.ElasticKinds;

/**
 * Registers an OpenStack cloud.
 *
 * @param id the id to assign, for whose row its secret is sealed
 */
public record CreateCloud(String id, String name, CloudSpec cloud) implements Command {

    @Override
    public Kind kind() {
        return ElasticKinds.CLOUD;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        return CommandPlan.of(
                context.newTransaction().create(ResourceMeta.first(id, name, context.now()), cloud),
                new Key(ElasticKinds.CLOUD, id),
                "name " + name);
    }
}
