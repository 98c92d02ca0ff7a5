package dev.covey.pki.ca;

import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;

/** Creates the certificate that a server shows for a name that it does not serve. Nobody trusts it. */
public final class PlaceholderCertificate {

    private PlaceholderCertificate() {}

    /** Returns a new certificate, followed by its key, in PEM. */
    public static String pem(Instant now) {
        P256Key key = P256Key.generate();
        BigInteger serial = new BigInteger(key.pin().substring(0, 32), 16);
        var builder = new CertificateBuilder(serial, now, now.plus(CertificateAuthority.LIFE));
        return PemCodec.text(List.of(builder.placeholder(key))).strip() + "\n" + key.pem();
    }
}
