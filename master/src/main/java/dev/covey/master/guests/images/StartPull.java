package dev.covey.master.guests.images;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;

/**
 * Starts an operation that pulls an image from a registry.
 *
 * @param id that the operation will have
 * @param image the name of the image
 * @param reference as {@code docker pull} takes it; without a tag or a digest it is the latest
 * @param login id or name of the secret with the registry's user and password; empty for none
 * @param node id or name of the worker that gets it; empty for any
 */
public record StartPull(String id, String image, String reference, String login, String node) implements Command {

    /** The type of operation. */
    public static final String TYPE = "image-pull";

    @StoredAt("parameters/image-pull")
    record Parameters(ImagePull pull) {}

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "pull";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ImagePull pull = ImagePull.checked(image, reference, login, node, false, context);
        return new StartOperation(id, TYPE, image, new Parameters(pull)).plan(context);
    }
}
