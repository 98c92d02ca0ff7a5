package dev.covey.master.cluster.certificates.acme;

import dev.covey.model.cluster.AcmeSettings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The cluster's ACME settings and certificate as the API returns them. */
public record AcmeView(
        String directory, String email, List<String> names, Optional<Instant> expiresAt, String problem) {
    /** Combines the settings with the results of past orders. */
    public static AcmeView of(AcmeSettings settings, PublicOrderHistory orders) {
        return new AcmeView(
                settings.directory(),
                settings.email(),
                orders.names().all().stream()
                        .filter(name ->
                                orders.current().map(held -> held.covers(name)).orElse(true))
                        .toList(),
                orders.held().map(held -> held.certificate().getNotAfter().toInstant()),
                orders.attempts().failure().orElse(""));
    }
}
