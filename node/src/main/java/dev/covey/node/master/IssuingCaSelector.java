package dev.covey.node.master;

import dev.covey.master.cluster.certificates.ClusterTrust;
import dev.covey.master.cluster.certificates.ClusterTrust.Anchor;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRow;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Switches this master to the CA that the cluster currently issues from, using the key in the database. Safe from any
 * thread.
 */
final class IssuingCaSelector {

    private final NodeKeyStore keyStore;
    private final Store store;
    private final StoreSealer seals;
    private volatile Known known = new Known(0, Optional.empty(), Optional.empty());

    /** One decoded revision of the trust row, cached because every handshake needs it. */
    private record Known(long revision, Optional<TrustBundle> trusted, Optional<TrustBundle> everTrusted) {}

    IssuingCaSelector(NodeKeyStore keyStore, Store store, StoreSealer seals) {
        this.keyStore = keyStore;
        this.store = store;
        this.seals = seals;
    }

    /** Returns the master keys with the current issuing CA. */
    MasterKeys keys() {
        refresh();
        return keyStore.masterKeys();
    }

    /** Returns the trusted CAs, the issuing one first. */
    TrustBundle authorities() {
        refresh();
        return known.trusted().orElseGet(keyStore::authorities);
    }

    /** Returns current and former CAs, for agents: the dispatcher verifies their pinned keys. */
    TrustBundle everTrusted() {
        refresh();
        return known.everTrusted().orElseGet(keyStore::authorities);
    }

    /** Applies changes to the trust row; cheap if there are none. */
    void refresh() {
        Optional<StoreRow> row = store.view().get(ClusterTrust.ROW);
        if (row.map(StoreRow::modRevision).orElse(0L) > known.revision()) {
            take(row.get());
        }
    }

    private synchronized void take(StoreRow row) {
        if (row.modRevision() <= known.revision()) {
            return;
        }
        ClusterTrust trust = ClusterTrust.read(row);
        X509Certificate issuing = trust.issuing().read();
        CertificateAuthority now = keyStore.masterKeys().authority();
        List<X509Certificate> vouchers = trust.issuing().readVouchers();
        if (!now.certificate().equals(issuing)) {
            keyStore.issueBy(opened(trust.issuing(), issuing).withCrossCertificates(vouchers));
        } else if (!vouchers.isEmpty()) {
            keyStore.issueBy(now.withCrossCertificates(vouchers)); // the file has only the key
        }
        known = new Known(row.modRevision(), Optional.of(trust.authorities()), Optional.of(trust.everTrusted()));
    }

    private CertificateAuthority opened(Anchor anchor, X509Certificate certificate) {
        String key = seals.open(ClusterTrust.ROW, anchor.key().orElseThrow());
        return CertificateAuthority.restore(key, PemCodec.text(List.of(certificate)));
    }
}
