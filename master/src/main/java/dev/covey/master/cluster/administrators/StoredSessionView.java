package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.SessionSpec;
import java.time.Instant;

/** A console session as the API returns it. */
public record StoredSessionView(@FlattenedFields ResourceHeader header, String admin, Instant expiresAt) {
    /** Builds the view of a stored resource. */
    public static StoredSessionView of(Resource<?, ?> resource, SessionSpec spec) {
        return new StoredSessionView(ResourceHeader.of(resource), spec.admin(), spec.expiresAt());
    }
}
