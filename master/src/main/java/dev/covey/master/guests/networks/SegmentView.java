package dev.covey.master.guests.networks;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.guests.SegmentSpec;

/** A worker's part of a network as the API returns it. */
public record SegmentView(@FlattenedFields ResourceHeader header, String network, String node) {
    /** Builds the view of a stored resource. */
    public static SegmentView of(Resource<?, ?> resource, SegmentSpec spec) {
        return new SegmentView(ResourceHeader.of(resource), spec.network(), spec.node());
    }
}
