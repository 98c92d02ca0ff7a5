package dev.covey.master.cluster.administrators;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.AccessRole;
import dev.covey.model.Resource;
import dev.covey.model.TokenSpec;
import java.time.Instant;
import java.util.Optional;

/** An API token as the API returns it. */
public record TokenView(
        @JsonUnwrapped ResourceHeader header,
        AccessRole role,
        String createdBy,
        @OmittedIfEmpty Optional<Instant> expiresAt) {
    /** Builds the view of a stored resource. */
    public static TokenView of(Resource<?, ?> resource, TokenSpec spec) {
        return new TokenView(ResourceHeader.of(resource), spec.role(), spec.createdBy(), spec.expiresAt());
    }
}
