package dev.covey.pki.ca;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostLiterals;
import dev.covey.pki.x509.PeerName;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The contents of a certificate for the CA to issue. The issuer decides everything except the key.
 *
 * @param name the subject
 * @param key the subject's public key, from a verified {@link SigningRequest}
 * @param dnsNames DNS subject alternative names, at most 32
 * @param addresses IP address literals, at most 32
 * @param life validity from now, one minute to ten years; capped at the CA's expiry
 */
public record CertificateTemplate(
        PeerName name, PublicKey key, Set<String> dnsNames, Set<String> addresses, Duration life) {

    /** The validity period of a node certificate. */
    public static final Duration NODE_LIFE = Duration.ofHours(24);

    private static final int MAX_NAMES = 32;
    private static final Pattern DNS_NAME =
            Pattern.compile("(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_-]{0,62})" + "(\\.[A-Za-z0-9_]([A-Za-z0-9_-]{0,62}))*");

    public CertificateTemplate {
        dnsNames = Set.copyOf(dnsNames);
        addresses = Set.copyOf(addresses);
        FieldChecks.maxCount("dnsNames", dnsNames.size(), MAX_NAMES);
        FieldChecks.maxCount("addresses", addresses.size(), MAX_NAMES);
        for (String each : dnsNames) {
            FieldChecks.that(each.length() <= 253 && DNS_NAME.matcher(each).matches(), "dnsNames", "a host name", each);
        }
        for (String each : addresses) {
            FieldChecks.that(HostLiterals.isAddress(each), "addresses", "an IPv4 or IPv6 address", each);
        }
        FieldChecks.that(
                life.compareTo(Duration.ofMinutes(1)) >= 0 && life.compareTo(CertificateAuthority.LIFE) <= 0,
                "life",
                "between one minute and ten years",
                life);
        FieldChecks.that(name.kind() != PeerName.Kind.AUTHORITY, "name", "a subject other than a CA", name.uri());
    }

    /** Describes a node certificate, which is valid for one day. */
    public static CertificateTemplate node(
            String clusterId, String nodeId, PublicKey key, Set<String> dnsNames, Set<String> addresses) {
        return new CertificateTemplate(PeerName.node(clusterId, nodeId), key, dnsNames, addresses, NODE_LIFE);
    }
}
