package dev.covey.master.guests.instances.tasks;

import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.guests.GuestKinds;

/**
 * Starts an operation that creates an image from an instance's disk.
 *
 * @param id that the operation will have
 * @param instance id or name
 * @param image the name of the image
 */
public record StartSnapshot(String id, String instance, String image) implements Command {

    /** The type of operation on a worker. */
    public static final String ON_WORKER = "instance-snapshot";

    /** The type of operation in a cloud, which keeps the image. */
    public static final String IN_CLOUD = "server-snapshot";

    /** The id of the instance, and the name of the image. */
    @StoredAt("parameters/instance-snapshot")
    public record Parameters(String instance, String image) {}

    public StartSnapshot {
        FieldChecks.name("name", image);
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "snapshot";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var of = context.resources().find(GuestKinds.INSTANCE, instance);
        boolean inCloud = of.spec().runsInCloud();
        if (!inCloud) {
            context.actor().require(TokenScope.Verb.CREATE, GuestKinds.IMAGE.plural());
            ImageChecks.expectFree(context.resources(), image);
        }
        Parameters parameters = new Parameters(of.id(), image);
        String type = inCloud ? IN_CLOUD : ON_WORKER;
        return new StartOperation(id, type, of.name(), parameters).plan(context);
    }
}
