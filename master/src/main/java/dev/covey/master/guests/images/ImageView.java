package dev.covey.master.guests.images;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;

/**
 * An image as the API returns it.
 *
 * @param digest SHA-256 of its file. For a pulled image it is that of the configuration, which Docker calls the image
 *     ID.
 * @param bytes Its size, including the layers that it shares with other images.
 * @param reference Where it was pulled from; empty for other images.
 * @param login Id of the secret that it was pulled with; empty for none.
 * @param managed Whether Covey deletes it once no instance, cluster or kept version of a cluster needs it.
 */
public record ImageView(
        @FlattenedFields ResourceHeader header,
        String digest,
        long bytes,
        ImageSpec.Layout layout,
        boolean complete,
        String reference,
        String login,
        boolean managed) {
    /** Builds the view of a stored resource. */
    public static ImageView of(Resource<?, ?> resource, ImageSpec spec) {
        return new ImageView(
                ResourceHeader.of(resource),
                spec.digest(),
                spec.blobs().stream().distinct().mapToLong(ImageBlob::bytes).sum(),
                spec.layout(),
                spec.complete(),
                spec.pulled().map(PulledImage::reference).orElse(""),
                spec.pulled().map(PulledImage::login).orElse(""),
                spec.pulled()
                        .filter(pulled -> pulled.isManaged(resource.name()))
                        .isPresent());
    }
}
