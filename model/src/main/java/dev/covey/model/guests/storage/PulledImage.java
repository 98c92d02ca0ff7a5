package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.util.List;

/**
 * The source and the layers of an image from a registry (decision 101).
 *
 * @param name the name that it was pulled under. The latest pull holds that name, and earlier ones get a suffix
 * @param reference as {@code docker pull} takes it, with a tag or a digest
 * @param login id of the secret with the registry's user and password; empty for none
 * @param automatic whether it was pulled only because a cluster names its reference
 * @param layers lowest first; at most 500
 * @param declares what its configuration says
 */
public record PulledImage(
        String name,
        String reference,
        String login,
        boolean automatic,
        List<ImageBlob> layers,
        @Setting(byDefault = "{}") ImageDeclarations declares) {
    /**
     * What an image's configuration says about running it.
     *
     * @param volumes whether it has a VOLUME
     * @param healthCheck the program and arguments of its HEALTHCHECK; empty for none
     */
    public record ImageDeclarations(
            @Setting(byDefault = "false") boolean volumes,
            @Setting(byDefault = "[]") List<String> healthCheck) {
        /** Of an image that declares nothing, or whose configuration has not arrived yet. */
        public static final ImageDeclarations NONE = new ImageDeclarations(false, List.of());
    }

    /** Creates the record of an image that declares nothing. */
    public PulledImage(String name, String reference, String login, boolean automatic, List<ImageBlob> layers) {
        this(name, reference, login, automatic, layers, ImageDeclarations.NONE);
    }

    /** Returns a copy with what its configuration declares. */
    public PulledImage declaring(ImageDeclarations found) {
        return new PulledImage(name, reference, login, automatic, layers, found);
    }

    /** The most layers that a container engine accepts. */
    public static final int MAX_LAYERS = 500;

    public PulledImage {
        layers = List.copyOf(layers);
        FieldChecks.maxCount("layers", layers.size(), MAX_LAYERS);
        FieldChecks.range("bytes", layers.stream().mapToLong(ImageBlob::bytes).sum(), 0, ImageSpec.MAX_BYTES);
    }

    /** Returns whether Covey deletes the image, which now has this name, when nothing needs it. */
    public boolean isManaged(String presentName) {
        return automatic || !presentName.equals(name);
    }
}
