package dev.covey.master.instances;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.KeypairSpec;
import dev.covey.model.Resource;

/** An SSH keypair as the API returns it. */
public record KeypairView(@JsonUnwrapped ResourceHeader header, String publicKey) {
    /** Builds the view of a stored resource. */
    public static KeypairView of(Resource<?, ?> resource, KeypairSpec spec) {
        return new KeypairView(ResourceHeader.of(resource), spec.publicKey());
    }
}
