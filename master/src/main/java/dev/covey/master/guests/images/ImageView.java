package dev.covey.master.guests.images;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.guests.storage.ImageSpec;

/** An image as the API returns it. */
public record ImageView(
        @FlattenedFields ResourceHeader header, String digest, long bytes, ImageSpec.Layout layout, boolean complete) {
    /** Builds the view of a stored resource. */
    public static ImageView of(Resource<?, ?> resource, ImageSpec spec) {
        return new ImageView(ResourceHeader.of(resource), spec.digest(), spec.bytes(), spec.layout(), spec.complete());
    }
}
