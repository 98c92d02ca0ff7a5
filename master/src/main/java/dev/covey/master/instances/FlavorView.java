package dev.covey.master.instances;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlavorSpec;
import dev.covey.model.Resource;

/** A flavor as the API returns it. */
public record FlavorView(@JsonUnwrapped ResourceHeader header, int cpuMillis, long memoryBytes, long diskBytes) {
    /** Builds the view of a stored resource. */
    public static FlavorView of(Resource<?, ?> resource, FlavorSpec spec) {
        return new FlavorView(ResourceHeader.of(resource), spec.cpuMillis(), spec.memoryBytes(), spec.diskBytes());
    }
}
