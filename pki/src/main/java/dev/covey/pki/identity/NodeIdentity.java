package dev.covey.pki.identity;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A node's private key, certificate and trusted CAs. The constructor rejects a mismatched key, an untrusted issuer or a
 * non-node certificate. It accepts an expired certificate, which can be renewed.
 *
 * @param key the node's key
 * @param chain the node's certificate, then its CA's
 * @param authorities the CAs that the node trusts
 */
public record NodeIdentity(P256Key key, List<X509Certificate> chain, TrustBundle authorities) {

    public NodeIdentity {
        chain = List.copyOf(chain);
        name(key, chain, authorities);
    }

    /** The cluster the node belongs to. */
    public String clusterId() {
        return name(key, chain, authorities).clusterId();
    }

    /** The node's id. */
    public String nodeId() {
        return name(key, chain, authorities).id();
    }

    /** The node's own certificate. */
    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /** Returns the credentials to present in TLS. */
    public TlsCredentials credentials() {
        return new TlsCredentials(key.privateKey(), chain);
    }

    /** Returns a copy with a renewed certificate or a new trust bundle. */
    public NodeIdentity renewed(List<X509Certificate> newChain, TrustBundle newAuthorities) {
        return renewed(key, newChain, newAuthorities);
    }

    /** Returns a copy with a new key and its certificate. */
    public NodeIdentity renewed(P256Key newKey, List<X509Certificate> newChain, TrustBundle newAuthorities) {
        NodeIdentity next = new NodeIdentity(newKey, newChain, newAuthorities);
        if (!next.nodeId().equals(nodeId()) || !next.clusterId().equals(clusterId())) {
            throw mismatch("the renewed certificate belongs to another node");
        }
        return next;
    }

    private static PeerName name(P256Key key, List<X509Certificate> chain, TrustBundle bundle) {
        if (chain.isEmpty() || !chain.getFirst().getPublicKey().equals(key.publicKey())) {
            throw mismatch("the certificate is for another key");
        }
        X509Certificate own = chain.getFirst();
        if (bundle.signerOf(own).isEmpty()) {
            throw mismatch("the certificate is from a CA that this node does not trust");
        }
        return PeerName.of(own)
                .filter(name -> name.kind() == PeerName.Kind.NODE)
                .orElseThrow(() -> mismatch("the certificate is not a node certificate"));
    }

    private static ProblemException mismatch(String why) {
        return new ProblemException(new Problem.Failed(
                "identity_mismatch",
                "The node's key, certificate and trusted CAs do not match: "
                        + why
                        + ". Restore the whole data directory, or join again."));
    }

    @Override
    public String toString() {
        return "NodeIdentity[" + nodeId() + " of " + clusterId() + "]";
    }
}
