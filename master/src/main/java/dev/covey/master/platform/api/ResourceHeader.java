package dev.covey.master.platform.api;

import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import java.time.Instant;
import java.util.Map;

/** The fields that every resource has in the API. */
public record ResourceHeader(
        String id, String name, long generation, Instant createdAt, Map<String, String> labels, long revision) {
    /** Returns the header of a stored resource. */
    public static ResourceHeader of(Resource<?, ?> resource) {
        ResourceMeta meta = resource.meta();
        return new ResourceHeader(
                meta.id(), meta.name(), meta.generation(), meta.createdAt(), meta.labels(), resource.revision());
    }
}
