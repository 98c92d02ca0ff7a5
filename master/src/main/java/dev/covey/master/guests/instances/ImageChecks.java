package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.ImageSpec;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;

/** Checks on images that the instance commands share. */
public final class ImageChecks {

    private ImageChecks() {}

    /** Rejects an image name that is taken. */
    static void expectFree(Resources resources, String name) {
        if (resources.list(Type.IMAGE).stream().map(Resource::name).anyMatch(name::equals)) {
            throw new ProblemException(new Problem.AlreadyExists(Kind.IMAGE, name));
        }
    }

    /**
     * Returns an image; throws unless it is fully uploaded.
     *
     * @param name id or name
     */
    public static Resource<ImageSpec, NoStatus> requireComplete(Resources resources, String name) {
        Resource<ImageSpec, NoStatus> image = resources.find(Type.IMAGE, name);
        if (!image.spec().complete()) {
            throw CommandPreconditions.conflict(
                    "image_incomplete",
                    "The upload of image '%s' is incomplete. Import it again.".formatted(image.name()));
        }
        return image;
    }
}
