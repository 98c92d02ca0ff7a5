package dev.covey.master.platform.api;

import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.cluster.OwnClusterSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields that every resource has in the API.
 *
 * @param conditions What is wrong with it now, worst first; absent if nothing is. This cluster lists those of all its
 *     resources, up to 200.
 */
public record ResourceHeader(
        String id,
        String name,
        long generation,
        Instant createdAt,
        Map<String, String> labels,
        long revision,
        @OmittedIfEmpty Optional<List<HealthCondition>> conditions) {
    private static final int MAX_CONDITIONS = 200;

    /** Returns the header of a resource that cannot fail. */
    public static ResourceHeader of(Resource<?, ?> resource) {
        return of(resource, List.of());
    }

    /** Returns the header of a resource with its conditions. */
    public static ResourceHeader of(Resource<?, ?> resource, ViewContext context) {
        return of(
                resource,
                resource.spec() instanceof OwnClusterSpec
                        ? StoredCondition.all(context.resources())
                        : StoredCondition.of(context.resources(), resource.key()));
    }

    private static ResourceHeader of(Resource<?, ?> resource, List<HealthCondition> conditions) {
        ResourceMeta meta = resource.meta();
        return new ResourceHeader(
                meta.id(),
                meta.name(),
                meta.generation(),
                meta.createdAt(),
                meta.labels(),
                resource.revision(),
                Optional.of(conditions.stream().limit(MAX_CONDITIONS).toList()).filter(all -> !all.isEmpty()));
    }
}
