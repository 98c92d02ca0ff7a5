package dev.covey.master.rows;

import dev.covey.model.json.Json;
import dev.covey.pki.ca.Authority;
import dev.covey.pki.x509.Fingerprint;
import dev.covey.pki.x509.PeerName;
import dev.covey.runtime.store.Change;
import dev.covey.runtime.store.Row;
import dev.covey.runtime.store.View;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * The certificates that a node has shown to hold, in the row {@code o/certificate/ID}. That of a
 * node which was removed stays until they have expired: they are worth nothing, and it says so.
 *
 * @param name of the node then
 * @param items the node's own first
 * @param believed the authorities that the node believes, by fingerprint, the issuing one first
 */
public record ObservedCertificates(String name, List<Item> items, List<String> believed) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/certificate/";

    /** Nothing shown yet. */
    public static final ObservedCertificates NONE =
            new ObservedCertificates("", List.of(), List.of());

    /** What a certificate is for. */
    public enum Use {
        /** A node among others. */
        NODE,
        /** A master's console and API, to those who know the cluster's authority. */
        CONSOLE,
        /** The same, to everybody; issued by somebody else. */
        BOUGHT,
        /** Issuing all but the bought ones. */
        AUTHORITY;

        private static Use of(PeerName name) {
            return switch (name.kind()) {
                case NODE -> NODE;
                case SERVER -> CONSOLE;
                case AUTHORITY -> AUTHORITY;
                case RELAY, READER, CLIENT -> BOUGHT;
            };
        }
    }

    /**
     * One of them.
     *
     * @param subject whose it is, as it says itself
     * @param issuer who signed it, as it says itself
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

        /** What a certificate says. Those of the cluster begin a little before they are issued. */
        public static Item of(X509Certificate certificate) {
            Use use = PeerName.of(certificate).map(Use::of).orElse(Use.BOUGHT);
            Instant from = certificate.getNotBefore().toInstant();
            return new Item(
                    use,
                    name(certificate.getSubjectX500Principal()),
                    name(certificate.getIssuerX500Principal()),
                    Fingerprint.of(certificate),
                    Fingerprint.ofKey(certificate.getPublicKey()),
                    use == Use.BOUGHT ? from : from.plus(Authority.BACK_DATING),
                    certificate.getNotAfter().toInstant());
        }
    }

    /** Copies the lists. */
    public ObservedCertificates {
        items = List.copyOf(items);
        believed = List.copyOf(believed);
    }

    /** The key of a node's row. */
    public static String row(String node) {
        return PREFIX + node;
    }

    /** What a node has shown last. */
    public static ObservedCertificates of(View view, String node) {
        return view.get(row(node)).map(ObservedCertificates::read).orElse(NONE);
    }

    /** What a row says. */
    public static ObservedCertificates read(Row row) {
        return Json.read(row.value(), ObservedCertificates.class);
    }

    /** The node's own certificate. */
    public Optional<Item> own() {
        return items.stream().filter(item -> item.use() == Use.NODE).findFirst();
    }

    /** Whether an authority has issued all that authorities of the cluster issue. */
    public boolean isIssuedBy(String authority) {
        return own().isPresent()
                && items.stream()
                        .filter(item -> item.use() == Use.NODE || item.use() == Use.CONSOLE)
                        .allMatch(item -> item.issuer().equals(authority));
    }

    /** How subjects and issuers are written here. */
    public static String name(X500Principal principal) {
        return ObservedNode.cut(principal.getName());
    }

    /** Whether nothing of it is valid any more. */
    public boolean isOver(Instant now) {
        return items.stream()
                .filter(item -> item.use() == Use.NODE)
                .allMatch(item -> item.expiresAt().isBefore(now));
    }

    /** The change that writes it. */
    public Change put(String node) {
        return new Change.Put(row(node), Json.bytes(this));
    }
}
