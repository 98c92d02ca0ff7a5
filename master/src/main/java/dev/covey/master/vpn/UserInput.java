package dev.covey.master.vpn;

import dev.covey.master.platform.command.LabelPatch;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Requested settings of a VPN user; absent fields keep their current or default value.
 *
 * @param dataLimitBytes 0 for unlimited
 * @param expiresAt cluster time
 * @param neverExpires true removes the expiry
 * @param routes ids or names; empty for all
 */
public record UserInput(
        Optional<String> name,
        Optional<Boolean> enabled,
        Optional<Long> dataLimitBytes,
        Optional<Instant> expiresAt,
        boolean neverExpires,
        Optional<List<String>> routes,
        Optional<String> note,
        LabelPatch labels) {

    /** The ids of the routes, which must exist. */
    Optional<List<String>> routeIds(Resources resources) {
        return routes.map(all -> all.stream()
                .map(r -> resources.find(Type.ROUTE, r).id())
                .distinct()
                .toList());
    }

    /** Returns the new expiry, given the current one. */
    Optional<Instant> expiry(Optional<Instant> before) {
        return neverExpires ? Optional.empty() : expiresAt.or(() -> before);
    }
}
