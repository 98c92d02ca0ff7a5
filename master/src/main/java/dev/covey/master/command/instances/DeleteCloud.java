package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.master.rows.HeldStack;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import java.util.OptionalLong;

/**
 * Removes a cloud, unless Covey still needs its credentials for resources there.
 *
 * @param name id or name
 * @param revision the expected revision, if any
 */
public record DeleteCloud(String name, OptionalLong revision) implements Command {

    @Override
    public Kind kind() {
        return Kind.CLOUD;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public Drafted draft(Moment moment) {
        Drafted drafted =
                new DeleteUnused<>(Type.CLOUD, DeleteCloud::cloud, name, revision).draft(moment);
        String id = moment.resources().find(Type.CLOUD, name).id();
        HeldStack.all(moment.resources().view()).stream()
                .filter(stack -> stack.cloud().equals(id))
                .findFirst()
                .ifPresent(
                        stack -> {
                            throw Expect.conflict(
                                    "in_use",
                                    "Expected no stacks in the cloud, but stack '%s' is still being removed. Try again when it is gone."
                                            .formatted(stack.name()));
                        });
        drafted.builder().expectUnchanged(HeldStack.PREFIX);
        return drafted;
    }

    private static String cloud(InstanceSpec instance) {
        return instance.setting().cloud();
    }
}
