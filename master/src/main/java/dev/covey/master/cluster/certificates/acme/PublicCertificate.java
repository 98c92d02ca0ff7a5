package dev.covey.master.cluster.certificates.acme;

import dev.covey.model.SealedSecret;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.pki.identity.RenewalSchedule;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The certificate that an ACME service issued for the cluster, in the row {@code a/public-certificate}. All masters
 * present this certificate.
 *
 * @param directory the directory URL of the ACME service
 * @param names the hosts that the certificate was ordered for; it may lack optional ones
 * @param chain in PEM, the cluster's own certificate first
 * @param key of the certificate, in PEM
 */
@StoredAt(PublicCertificate.ROW)
public record PublicCertificate(String directory, List<String> names, String chain, SealedSecret key) {

    /** The key of the row. */
    public static final String ROW = "a/public-certificate";

    /** Copies the list. */
    public PublicCertificate {
        names = List.copyOf(names);
    }

    /** Reads the current certificate; empty if none was issued. */
    public static Optional<PublicCertificate> of(StoreView view) {
        return view.get(ROW).map(row -> row.decode(PublicCertificate.class));
    }

    /** Returns whether the certificate matches this ACME server and these names. */
    public boolean isFor(AcmeSettings settings, List<String> wanted) {
        return directory.equals(settings.directory()) && names.equals(wanted);
    }

    /** Returns whether it is valid for a DNS name or an IP address. */
    public boolean covers(String host) {
        return HostNames.cover(certificate(), host);
    }

    /** The certificate itself. */
    public X509Certificate certificate() {
        return PemCodec.certificates(chain).getFirst();
    }

    /** Returns when to renew it, in the second half of its lifetime. */
    public Instant renewal() {
        return RenewalSchedule.at(certificate());
    }

    boolean isInLastTenth(Instant now) {
        Instant end = certificate().getNotAfter().toInstant();
        return now.isAfter(end.minus(
                Duration.between(certificate().getNotBefore().toInstant(), end).dividedBy(10)));
    }

    /** The change that writes it. */
    public RowMutation.Put put() {
        return new RowMutation.Put(ROW, this);
    }
}
