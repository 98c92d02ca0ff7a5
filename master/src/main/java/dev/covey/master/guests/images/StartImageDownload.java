package dev.covey.master.guests.images;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageChecksum;

/**
 * Starts an operation that downloads an image.
 *
 * @param id that the operation will have
 * @param image the name of the image
 * @param url without its query
 * @param hasQuery whether the whole URL is in this master's memory only
 * @param lacksContent whether the image exists, and only its content is missing
 */
public record StartImageDownload(
        String id, String image, String url, boolean hasQuery, ImageChecksum checksum, boolean lacksContent)
        implements Command {

    static final String TYPE = "image-download";

    /** The role is that of the caller, and decides which addresses the download may reach. */
    @StoredAt("parameters/image-download")
    record Parameters(String image, String url, boolean hasQuery, String checksum, AccessRole role) {}

    public StartImageDownload {
        FieldChecks.name("name", image);
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "download";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        context.actor().require(TokenScope.Verb.CREATE, GuestKinds.IMAGE.plural());
        if (!lacksContent) {
            ImageChecks.expectFree(context.resources(), image);
        }
        Parameters parameters = new Parameters(
                image, url, hasQuery, checksum.toString(), context.actor().permission());
        return new StartOperation(id, TYPE, image, parameters).plan(context);
    }
}
