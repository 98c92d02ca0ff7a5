package dev.covey.master.guests.volumes;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.storage.PoolSpec;
import java.util.List;

/**
 * A storage pool as the API returns it.
 *
 * @param nodes Names of the workers that have it.
 */
public record PoolView(
        @FlattenedFields ResourceHeader header, PoolSpec.Driver driver, String source, List<String> nodes) {

    /** Builds the view of a stored resource. */
    public static PoolView of(Resource<?, ?> resource, PoolSpec spec, ViewContext context) {
        return new PoolView(
                ResourceHeader.of(resource),
                spec.driver(),
                spec.source(),
                spec.nodes().stream()
                        .map(id -> context.name(CoreKinds.NODE, id))
                        .filter(name -> !name.isEmpty())
                        .sorted()
                        .toList());
    }
}
