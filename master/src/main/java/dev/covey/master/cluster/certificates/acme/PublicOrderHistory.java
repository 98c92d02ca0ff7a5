package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The masters' public certificate and its past orders.
 *
 * @param settings the ACME settings; empty if ACME is not configured
 * @param held the certificate that the masters present
 * @param attempts the operations that ordered a certificate
 */
public record PublicOrderHistory(
        Optional<AcmeSettings> settings,
        PublicNames names,
        Optional<PublicCertificate> held,
        OperationHistory attempts) {

    private static final OrderBackoff BACKOFF = new OrderBackoff(Duration.ofHours(1));

    /** Let's Encrypt forgives one failed validation a day. */
    private static final Duration LEFT_OUT_AGAIN = Duration.ofDays(1);

    /** Reads the order history from the store. */
    public static PublicOrderHistory of(Resources resources) {
        Optional<AcmeSettings> settings =
                resources.ownCluster().flatMap(cluster -> cluster.spec().acme());
        return new PublicOrderHistory(
                settings,
                settings.map(acme -> PublicNames.of(resources, acme)).orElse(new PublicNames(List.of(), List.of())),
                PublicCertificate.of(resources.view()),
                OperationHistory.of(resources, each -> each.spec().type().equals(AcmeSettings.OPERATION)));
    }

    /** Returns when the next order is due, possibly in the past; empty if none is planned. */
    public Optional<Instant> next() {
        if (settings.isEmpty() || names.all().isEmpty()) {
            return Optional.empty();
        }
        Instant since = settings.get().since();
        return BACKOFF.next(
                attempts,
                since,
                current().map(certificate -> due(certificate, since)).orElse(since));
    }

    /** Returns the certificate if it was ordered with today's settings and names. */
    Optional<PublicCertificate> current() {
        return settings.flatMap(acme -> held.filter(certificate -> certificate.isFor(acme, names.all())));
    }

    /**
     * Returns the names for an order. One that is trusted today is required until the certificate's last tenth, so that
     * its failure raises an alarm, and does not end that trust early.
     */
    public PublicNames namesToOrder(Instant now) {
        return held.filter(certificate -> !certificate.isInLastTenth(now))
                .map(certificate -> names.requiring(certificate::covers))
                .orElse(names);
    }

    private Instant due(PublicCertificate certificate, Instant since) {
        Instant renewal = certificate.renewal();
        if (names.all().stream().allMatch(certificate::covers)) {
            return renewal;
        }
        Instant again = attempts.lastBegun()
                .filter(begun -> !begun.isBefore(since))
                .map(begun -> begun.plus(LEFT_OUT_AGAIN))
                .orElse(since);
        return again.isBefore(renewal) ? again : renewal;
    }
}
