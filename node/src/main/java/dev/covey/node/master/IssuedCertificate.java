package dev.covey.node.master;

import dev.covey.master.cluster.certificates.acme.PublicCertificate;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.store.Store;
import java.util.Optional;

/**
 * Serves the masters' shared ACME certificate from the database, falling back to the cluster's internal one.
 * {@link #refresh} is not thread-safe.
 */
final class IssuedCertificate {

    private final Store store;
    private final StoreSealer seals;
    private final ReloadableCredentials own;
    private final ReloadableCredentials shown;
    private Optional<PublicCertificate> read = Optional.empty();

    IssuedCertificate(Store store, StoreSealer seals, ReloadableCredentials own) {
        this.store = store;
        this.seals = seals;
        this.own = own;
        this.shown = new ReloadableCredentials(own.current());
    }

    /** Returns the certificate for clients that do not request the cluster's internal one. */
    ReloadableCredentials shown() {
        return shown;
    }

    /** Reloads the certificate if it changed in the database. */
    void refresh() {
        Optional<PublicCertificate> now = PublicCertificate.of(store.view());
        if (now.isPresent() && !now.equals(read)) {
            shown.swap(credentials(now.get()));
        } else if (now.isEmpty() && !shown.current().equals(own.current())) {
            shown.swap(own.current());
        }
        read = now;
    }

    private TlsCredentials credentials(PublicCertificate certificate) {
        String key = seals.open(PublicCertificate.ROW, certificate.key());
        return new TlsCredentials(P256Key.readPem(key).privateKey(), PemCodec.certificates(certificate.chain()));
    }
}
