package dev.covey.pki.tls;

import dev.covey.model.Sha256Digests;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The server names (SNI, RFC 6066) that ask a node for a certificate of its cluster. The names are derived from values
 * that unauthenticated clients do not know, so a scanner never gets such a certificate (decision 59). Knowing a name
 * does not authenticate a client.
 */
public final class ServerNames {

    private static final int DIGITS = 24;

    private ServerNames() {}

    /** Returns the name for a node's ports that serve only other nodes. */
    public static String ofNode(String id) {
        return derive("node " + id);
    }

    /**
     * Returns the name for the HTTPS port of all nodes of a cluster.
     *
     * @param digest hex SHA-256 of one of its CA certificates
     */
    public static String ofCluster(String digest) {
        return derive("cluster " + digest.toLowerCase(Locale.ROOT));
    }

    /** Returns the name for the HTTPS port of all nodes that have this CA. */
    public static String ofCluster(X509Certificate authority) {
        return ofCluster(X509Fingerprint.of(authority));
    }

    /** Returns the name for the HTTPS port of all nodes that have the issuing CA of a bundle. */
    public static String ofCluster(TrustBundle authorities) {
        return ofCluster(authorities.current());
    }

    private static String derive(String secret) {
        byte[] hash = Sha256Digests.sha256(("covey-server-name:" + secret).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash).substring(0, DIGITS) + ".internal";
    }
}
