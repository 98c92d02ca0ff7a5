package dev.covey.dist.node;

import dev.covey.master.command.Seals;
import dev.covey.master.rows.PublicCertificate;
import dev.covey.pki.identity.Credentials;
import dev.covey.pki.tls.LiveCredentials;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.Pem;
import dev.covey.runtime.store.Store;
import java.util.Optional;

/**
 * Serves the masters' shared ACME certificate from the database, falling back to the cluster's
 * internal one. {@link #look} is not thread-safe.
 */
final class IssuedCertificate {

    private final Store store;
    private final Seals seals;
    private final LiveCredentials own;
    private final LiveCredentials shown;
    private Optional<PublicCertificate> read = Optional.empty();

    IssuedCertificate(Store store, Seals seals, LiveCredentials own) {
        this.store = store;
        this.seals = seals;
        this.own = own;
        this.shown = new LiveCredentials(own.current());
    }

    /** Returns the certificate for clients that do not request the cluster's internal one. */
    LiveCredentials shown() {
        return shown;
    }

    /** Reloads the certificate if it changed in the database. */
    void look() {
        Optional<PublicCertificate> now = PublicCertificate.of(store.view());
        if (now.isPresent() && !now.equals(read)) {
            shown.swap(credentials(now.get()));
        } else if (now.isEmpty() && !shown.current().equals(own.current())) {
            shown.swap(own.current());
        }
        read = now;
    }

    private Credentials credentials(PublicCertificate certificate) {
        String key = seals.open(PublicCertificate.ROW, certificate.key());
        return new Credentials(
                P256Key.readPem(key).privateKey(), Pem.certificates(certificate.chain()));
    }
}
