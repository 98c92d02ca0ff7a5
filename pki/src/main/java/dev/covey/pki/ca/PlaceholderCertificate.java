package dev.covey.pki.ca;

import dev.covey.model.Sha256Digests;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Creates self-signed certificates, for servers that must not reveal who runs them. No client trusts these
 * certificates. They look like the result of {@code openssl req -x509 -addext subjectAltName=…}, and no field is
 * derived from another. Even a scanner whose author has read this code cannot distinguish them from other servers'
 * certificates.
 */
public final class PlaceholderCertificate {

    /** As OpenSSL draws them. */
    private static final int SERIAL_BITS = 159;

    private static final Duration MAX_AGE = Duration.ofDays(90);
    private static final Duration LIFE = Duration.ofDays(3650);

    private PlaceholderCertificate() {}

    /**
     * Returns a certificate for a host name or address. It has used up an unpredictable part of its life, at most a
     * quarter, because servers that were set up together must not share their dates.
     */
    public static X509Certificate of(P256Key key, String host, Instant now, Duration life) {
        // Without the private key, this digest is a random number.
        BigInteger secret = new BigInteger(Sha256Digests.hex(key.pem() + host + now), 16);
        long maxAge = Math.min(MAX_AGE.toSeconds(), life.toSeconds() / 4);
        long minAge = maxAge / MAX_AGE.toDays();
        long age = minAge + Math.floorMod(secret.longValue(), maxAge - minAge + 1);
        Instant from = now.truncatedTo(ChronoUnit.SECONDS).minusSeconds(age);
        return new CertificateBuilder(secret.shiftRight(256 - SERIAL_BITS), from, from.plus(life))
                .placeholder(key, host);
    }

    /** Returns whether a certificate has the present form. Earlier builds wrote one that identified Covey. */
    public static boolean isCurrent(X509Certificate certificate) {
        return certificate.getBasicConstraints() >= 0;
    }

    /** Returns a new certificate for localhost, followed by its key, in PEM. */
    public static String pem(Instant now) {
        P256Key key = P256Key.generate();
        return PemCodec.text(List.of(of(key, "localhost", now, LIFE))).strip() + "\n" + key.pem();
    }
}
