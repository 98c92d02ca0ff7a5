package dev.covey.master.elastic.openstack;

import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.guests.instances.DeleteUnused;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.Type;

/**
 * Removes a cloud, unless Covey still needs its credentials for resources there.
 *
 * @param name id or name
 */
public record DeleteCloud(String name) implements Command {

    @Override
    public Kind kind() {
        return Kind.CLOUD;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        CommandPlan plan = new DeleteUnused<>(Type.CLOUD, DeleteCloud::cloud, name).plan(context);
        String id = context.resources().find(Type.CLOUD, name).id();
        HeldStack.all(context.resources().view()).stream()
                .filter(stack -> stack.cloud().equals(id))
                .findFirst()
                .ifPresent(stack -> {
                    throw CommandPreconditions.conflict(
                            "in_use",
                            "Stack '%s' is still being removed from the cloud. Try again when it is gone."
                                    .formatted(stack.name()));
                });
        plan.builder().expectUnchanged(HeldStack.PREFIX);
        return plan;
    }

    private static String cloud(InstanceSpec instance) {
        return instance.setting().cloud();
    }
}
