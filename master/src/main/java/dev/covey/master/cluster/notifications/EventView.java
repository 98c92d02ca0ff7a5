package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;
import java.util.Optional;

/**
 * An event as the API returns it.
 *
 * @param resolves The reason of the earlier event whose condition has ended; absent for any other event.
 */
public record EventView(
        @FlattenedFields ResourceHeader header,
        EventSpec.Severity severity,
        String reason,
        String subject,
        String text,
        @OmittedIfEmpty Optional<String> resolves) {
    /** Builds the view of a stored resource. */
    public static EventView of(Resource<?, ?> resource, EventSpec spec) {
        return new EventView(
                ResourceHeader.of(resource),
                spec.severity(),
                spec.reason(),
                spec.subject(),
                spec.text(),
                spec.resolves().map(EventSpec.Resolved::reason));
    }
}
