package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;

/** An event as the API returns it. */
public record EventView(
        @FlattenedFields ResourceHeader header,
        EventSpec.Severity severity,
        String reason,
        String subject,
        String text) {
    /** Builds the view of a stored resource. */
    public static EventView of(Resource<?, ?> resource, EventSpec spec) {
        return new EventView(ResourceHeader.of(resource), spec.severity(), spec.reason(), spec.subject(), spec.text());
    }
}
