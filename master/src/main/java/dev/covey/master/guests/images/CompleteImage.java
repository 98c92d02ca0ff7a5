package dev.covey.master.guests.images;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.archive.ImageArchive;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Marks an image as fully uploaded to the active master.
 *
 * @param image id
 * @param hasVolumes whether it is an archive with a VOLUME
 */
public record CompleteImage(String image, boolean hasVolumes) implements Command {

    /** Returns the command for an image whose content has arrived. Blocks while it reads an archive. */
    static CompleteImage of(Resource<ImageSpec, ?> image, BlobStore contents) {
        return new CompleteImage(
                image.id(),
                contents.find(image.spec().digest())
                        .filter(_ -> image.spec().layout() == ImageSpec.Layout.ARCHIVE)
                        .filter(CompleteImage::hasVolumes)
                        .isPresent());
    }

    private static boolean hasVolumes(Path file) {
        try (ImageArchive archive = new ImageArchive(file)) {
            return !archive.configuration().at("/config/Volumes").isEmpty();
        } catch (IOException | ProblemException _) {
            return false; // no container starts from it, and its worker says why
        }
    }

    @Override
    public Kind kind() {
        return GuestKinds.IMAGE;
    }

    @Override
    public String verb() {
        return "complete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var old = context.resources().require(GuestKinds.IMAGE, image);
        TransactionBuilder builder = context.newTransaction();
        ImageSpec uploaded = old.spec().asUploaded();
        ImageSpec next = uploaded.layout() == ImageSpec.Layout.ARCHIVE ? uploaded.withVolumes(hasVolumes) : uploaded;
        if (!next.equals(old.spec())) {
            builder.update(old, next);
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
