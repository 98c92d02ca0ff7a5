package dev.covey.master.cluster.membership.join;

import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Issues a joining node's credentials: its certificates, the list of masters and, for a master, the master keys. */
public final class NodeCredentialIssuer {

    private final Supplier<MasterKeys> keys;
    private final Supplier<TrustBundle> authorities;
    private final Function<Resources, byte[]> masters;
    private final InstantSource time;
    private final IdGenerator ids;

    /**
     * Creates an issuer that uses this master's keys.
     *
     * @param masters returns the signed list of masters, as agents store it
     * @param time cluster time
     */
    public NodeCredentialIssuer(
            Supplier<MasterKeys> keys,
            Supplier<TrustBundle> authorities,
            Function<Resources, byte[]> masters,
            InstantSource time,
            IdGenerator ids) {
        this.keys = keys;
        this.authorities = authorities;
        this.masters = masters;
        this.time = time;
        this.ids = ids;
    }

    JoinedView issue(Resources resources, Resource<NodeSpec, NodeStatus> node, SigningRequest signing) {
        var cluster = resources.needOwnCluster();
        CertificateTemplate order =
                CertificateTemplate.node(cluster.id(), node.id(), signing.key(), Set.of(), Set.of());
        List<X509Certificate> chain = keys.get().authority().issue(order, time.instant(), ids::secret);
        return new JoinedView(
                cluster.id(),
                cluster.name(),
                node.id(),
                node.name(),
                certificates(chain),
                certificates(authorities.get().certificates()),
                base64(masters.apply(resources)),
                node.spec().servedPurposes(),
                node.spec().master() ? Optional.of(base64(keys.get().wrapFor(signing.key()))) : Optional.empty());
    }

    private static List<String> certificates(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(each -> base64(X509Fingerprint.der(each)))
                .toList();
    }

    private static String base64(byte[] content) {
        return Base64.getEncoder().encodeToString(content);
    }

    /** The credentials of a node that has joined; binary fields are base64. */
    record JoinedView(
            String clusterId,
            String clusterName,
            String nodeId,
            String name,
            List<String> chain,
            List<String> authorities,
            String masters,
            List<String> purposes,
            @OmittedIfEmpty Optional<String> sealedKeys) {}
}
