package dev.covey.master.guests.images;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.Resources;

/** Checks on images that the instance commands share. */
public final class ImageChecks {

    private ImageChecks() {}

    /** Rejects an image name that is taken. */
    public static void expectFree(Resources resources, String name) {
        if (resources.list(GuestKinds.IMAGE).stream().map(Resource::name).anyMatch(name::equals)) {
            throw new ProblemException(new Problem.AlreadyExists(GuestKinds.IMAGE, name));
        }
    }

    /** Returns whether an image has this name and this master lacks its content, as it does after a restore. */
    static boolean lacksContent(Resources resources, BlobStore blobs, String name) {
        return resources
                .named(GuestKinds.IMAGE, name)
                .filter(image -> image.spec().complete()
                        && blobs.find(image.spec().digest()).isEmpty())
                .isPresent();
    }

    /** Rejects content for an existing image that is not its own. Instances would lose their disks to it. */
    static void requireSameContent(Resources resources, String name, ImageSpec received) {
        if (resources
                .named(GuestKinds.IMAGE, name)
                .filter(image ->
                        image.spec().complete() && !image.spec().digest().equals(received.digest()))
                .isPresent()) {
            throw CommandPreconditions.conflict(
                    "image_differs",
                    "There is already an image '%s' with other content. Fetch the version that it was made from, or choose another name."
                            .formatted(name));
        }
    }

    /**
     * Returns an image; throws unless it is fully uploaded.
     *
     * @param name id or name
     */
    public static Resource<ImageSpec, NoStatus> requireComplete(Resources resources, String name) {
        Resource<ImageSpec, NoStatus> image = resources.find(GuestKinds.IMAGE, name);
        if (!image.spec().complete()) {
            throw CommandPreconditions.conflict(
                    "image_incomplete",
                    "The upload of image '%s' is incomplete. Import it again.".formatted(image.name()));
        }
        return image;
    }
}
