package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.StoredAt;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * The certificates that a node last reported, in the row {@code o/certificate/ID}. A removed node's row stays until the
 * certificates expire, so that they can be listed as revoked.
 *
 * @param name the node's name at the time
 * @param items the node's own certificate first
 * @param trusted fingerprints of the CAs that the node trusts, the issuing one first
 */
@StoredAt(ObservedCertificates.PREFIX)
public record ObservedCertificates(String name, List<Item> items, List<String> trusted) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/certificate/";

    /** Nothing reported yet. */
    public static final ObservedCertificates NONE = new ObservedCertificates("", List.of(), List.of());

    /** What a certificate is for. */
    public enum Use {
        /** Authenticates a node to other nodes. */
        NODE,
        /** Serves the console and API to clients that trust the cluster CA. */
        CONSOLE,
        /** Serves the console and API publicly; issued by an external CA. */
        PROVIDED,
        /** The cluster CA. */
        AUTHORITY;

        private static Use of(PeerName name) {
            return switch (name.kind()) {
                case NODE -> NODE;
                case SERVER -> CONSOLE;
                case AUTHORITY -> AUTHORITY;
                case READER, CLIENT -> PROVIDED;
            };
        }
    }

    /**
     * A summary of one certificate.
     *
     * @param subject as stated in the certificate
     * @param issuer as stated in the certificate
     * @param fingerprint SHA-256 of the certificate, hex
     * @param keyPin SHA-256 of its public key, hex
     */
    public record Item(
            Use use,
            String subject,
            String issuer,
            String fingerprint,
            String keyPin,
            Instant issuedAt,
            Instant expiresAt) {

        /** Summarizes a certificate, correcting for the cluster CA's backdating. */
        public static Item of(X509Certificate certificate) {
            Use use = PeerName.of(certificate).map(Use::of).orElse(Use.PROVIDED);
            Instant from = certificate.getNotBefore().toInstant();
            return new Item(
                    use,
                    name(certificate.getSubjectX500Principal()),
                    name(certificate.getIssuerX500Principal()),
                    X509Fingerprint.of(certificate),
                    X509Fingerprint.ofKey(certificate.getPublicKey()),
                    use == Use.PROVIDED ? from : from.plus(CertificateAuthority.BACK_DATING),
                    certificate.getNotAfter().toInstant());
        }
    }

    /** Copies the lists. */
    public ObservedCertificates {
        items = List.copyOf(items);
        trusted = List.copyOf(trusted);
    }

    /** The key of a node's row. */
    public static String row(String node) {
        return PREFIX + node;
    }

    /** Returns a node's last report. */
    public static ObservedCertificates of(StoreView view, String node) {
        return view.get(row(node)).map(ObservedCertificates::read).orElse(NONE);
    }

    /** Decodes a row. */
    public static ObservedCertificates read(StoreRow row) {
        return row.decode(ObservedCertificates.class);
    }

    /** The node's own certificate. */
    public Optional<Item> own() {
        return items.stream().filter(item -> item.use() == Use.NODE).findFirst();
    }

    /** Returns whether this CA issued the node and console certificates. */
    public boolean isIssuedBy(String authority) {
        return own().isPresent()
                && items.stream()
                        .filter(item -> item.use() == Use.NODE || item.use() == Use.CONSOLE)
                        .allMatch(item -> item.issuer().equals(authority));
    }

    /** Formats a subject or issuer name. */
    public static String name(X500Principal principal) {
        return ObservedNode.cut(principal.getName());
    }

    /** Returns whether the node certificate has expired. */
    public boolean isOver(Instant now) {
        return items.stream()
                .filter(item -> item.use() == Use.NODE)
                .allMatch(item -> item.expiresAt().isBefore(now));
    }

    /** The change that writes it. */
    public RowMutation put(String node) {
        return new RowMutation.Put(row(node), this);
    }
}
