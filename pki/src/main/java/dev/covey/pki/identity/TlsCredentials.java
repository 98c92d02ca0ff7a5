package dev.covey.pki.identity;

import dev.covey.model.FieldChecks;
import dev.covey.pki.x509.X509Fingerprint;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A private key and its certificate chain, as presented in TLS. {@code toString} omits the key.
 *
 * @param chain the leaf certificate first
 */
public record TlsCredentials(PrivateKey key, List<X509Certificate> chain) {

    public TlsCredentials {
        chain = List.copyOf(chain);
        FieldChecks.range("certificates", chain.size(), 1, 8);
    }

    /** Returns the leaf certificate. */
    public X509Certificate certificate() {
        return chain.getFirst();
    }

    @Override
    public String toString() {
        return "Credentials[" + X509Fingerprint.of(certificate()) + "]";
    }
}
