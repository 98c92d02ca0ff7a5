package dev.covey.pki.ca;

import dev.covey.pki.Sha256Digests;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Creates self-signed certificates, for servers that must not say whose they are. Nobody trusts them. */
public final class PlaceholderCertificate {

    private PlaceholderCertificate() {}

    /** Returns a certificate for a host name or address. */
    public static X509Certificate of(P256Key key, String host, Instant from, Duration life) {
        BigInteger serial = new BigInteger(Sha256Digests.hex(key.pin() + from).substring(0, 32), 16);
        return new CertificateBuilder(serial, from, from.plus(life)).placeholder(key, host);
    }

    /** Returns a new certificate for localhost, followed by its key, in PEM. */
    public static String pem(Instant now) {
        P256Key key = P256Key.generate();
        return PemCodec.text(List.of(of(key, "localhost", now, CertificateAuthority.LIFE)))
                        .strip() + "\n" + key.pem();
    }
}
