package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AuditSpec;

/** An audit log entry as the API returns it. */
public record AuditView(
        @FlattenedFields ResourceHeader header, String actor, String action, String subject, String detail) {
    /** Builds the view of a stored resource. */
    public static AuditView of(Resource<?, ?> resource, AuditSpec spec) {
        return new AuditView(ResourceHeader.of(resource), spec.actor(), spec.action(), spec.subject(), spec.detail());
    }
}
