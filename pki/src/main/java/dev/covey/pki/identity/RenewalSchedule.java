package dev.covey.pki.identity;

import dev.covey.model.Sha256Digests;
import dev.covey.pki.x509.X509Fingerprint;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Computes when a certificate is due for renewal. The time depends only on the certificate. */
public final class RenewalSchedule {

    /** Minimum interval between attempts, which callers must observe regardless of the wall clock. */
    public static final Duration MIN_PAUSE = Duration.ofMinutes(1);

    private static final double EARLIEST = 0.5;
    private static final double SPREAD = 0.3;

    private RenewalSchedule() {}

    /**
     * Returns the renewal time, at 50-80 % of the validity period. Jitter derived from the certificate keeps nodes from
     * all renewing at once.
     */
    public static Instant at(X509Certificate certificate) {
        Instant from = certificate.getNotBefore().toInstant();
        Duration life = Duration.between(from, certificate.getNotAfter().toInstant());
        double share = EARLIEST + SPREAD * jitter(certificate);
        return from.plusMillis((long) (life.toMillis() * share));
    }

    /**
     * Returns whether to renew now. Also true for a certificate that is not valid yet, which indicates clock skew that
     * a renewal attempt will reveal.
     */
    public static boolean due(X509Certificate certificate, InstantSource clock) {
        Instant now = clock.instant();
        return !now.isBefore(at(certificate))
                || now.isBefore(certificate.getNotBefore().toInstant());
    }

    /** Returns the delay until the next check: until renewal is due, at most one hour. */
    public static Duration pause(X509Certificate certificate, InstantSource clock) {
        if (due(certificate, clock)) {
            return MIN_PAUSE;
        }
        Duration wait = Duration.between(clock.instant(), at(certificate));
        Duration most = Duration.ofHours(1);
        return wait.compareTo(most) < 0 ? wait.plusMillis(1) : most;
    }

    // From 0 inclusive to 1 exclusive.
    private static double jitter(X509Certificate certificate) {
        byte[] digest = Sha256Digests.sha256(X509Fingerprint.der(certificate));
        return (ByteBuffer.wrap(digest).getInt() >>> 1) / (double) (1L << 31);
    }
}
