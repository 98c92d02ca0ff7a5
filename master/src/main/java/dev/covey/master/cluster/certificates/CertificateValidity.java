package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.certificates.ObservedCertificates.Item;
import java.time.Duration;
import java.time.Instant;

/** Classifies a certificate by how close it is to expiry. */
public enum CertificateValidity {
    /** Valid and not close to expiry. */
    VALID,
    /** It should have been renewed by now. */
    EXPIRES_SOON,
    /** Past its expiry date. */
    EXPIRED,
    /** No longer trusted, regardless of its dates. */
    REVOKED;

    /** Certificates normally renew before only this fraction of their lifetime remains. */
    private static final double LAST_SHARE = 0.15;

    private static final Duration MONTH = Duration.ofDays(30);

    /** Classifies a certificate by its dates. */
    public static CertificateValidity of(Item item, Instant now) {
        if (now.isAfter(item.expiresAt())) {
            return EXPIRED;
        }
        return now.isBefore(soon(item)) ? VALID : EXPIRES_SOON;
    }

    /** Returns when a certificate starts to count as expiring soon. */
    public static Instant soon(Item item) {
        Duration life = Duration.between(item.issuedAt(), item.expiresAt());
        Duration share = Duration.ofMillis((long) (life.toMillis() * LAST_SHARE));
        Duration most = switch (item.use()) {
            case AUTHORITY -> MONTH.multipliedBy(3);
            // While a clock is wrong, it starts early, but still ends a month from now.
            case CONSOLE -> Duration.ofDays(5);
            case NODE, PROVIDED -> MONTH;
        };
        return item.expiresAt().minus(share.compareTo(most) < 0 ? share : most);
    }
}
