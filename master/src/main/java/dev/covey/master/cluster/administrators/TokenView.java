package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.cluster.access.TokenSpec;
import java.time.Instant;
import java.util.Optional;

/**
 * An API token as the API returns it.
 *
 * @param owner The name of the administrator who owns the token; empty for none. The token is deleted with its owner.
 */
public record TokenView(
        @FlattenedFields ResourceHeader header,
        AccessRole role,
        @FlattenedFields TokenScope scope,
        String owner,
        String createdBy,
        @OmittedIfEmpty Optional<Instant> expiresAt) {

    /** Builds the view of a stored resource. */
    public static TokenView of(Resource<?, ?> resource, TokenSpec spec, ViewContext context) {
        String owner = spec.owner().isEmpty()
                ? ""
                : context.resources()
                        .get(CoreKinds.ADMIN, spec.owner())
                        .map(Resource::name)
                        .orElse("(deleted)");
        return new TokenView(
                ResourceHeader.of(resource), spec.role(), spec.scope(), owner, spec.createdBy(), spec.expiresAt());
    }
}
