package dev.covey.master.cluster.fleet;

import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.pki.tls.ChainTrustManager;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.PinnedTrustManager;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Optional;

/**
 * Decides which servers a connection to a linked cluster accepts.
 *
 * @param authorities the cluster's CAs as PEM; they also vouch for their successors
 * @param anyNode whether workers and witnesses are accepted too; they must never get the token
 */
record RemoteTrust(String caDigest, Optional<String> authorities, boolean anyNode) {

    /** Accepts the masters of a cluster. */
    static RemoteTrust of(String caDigest, Optional<ClusterAddresses> discovered) {
        return new RemoteTrust(caDigest, discovered.map(ClusterAddresses::authorities), false);
    }

    RemoteTrust withAnyNode(boolean any) {
        return new RemoteTrust(caDigest, authorities, any);
    }

    String serverName() {
        return authorities
                .map(pem -> ServerNames.ofCluster(TrustBundle.parse(pem)))
                .orElseGet(() -> ServerNames.ofCluster(caDigest));
    }

    ChainTrustManager manager(InstantSource time) {
        if (authorities.isEmpty()) {
            return new PinnedTrustManager(caDigest, time);
        }
        TrustBundle bundle = TrustBundle.parse(authorities.get());
        return anyNode
                ? new HttpsTrustManager(
                        () -> bundle,
                        EnumSet.of(PeerName.Kind.SERVER, PeerName.Kind.NODE),
                        _ -> MemberPolicy.allowed(),
                        time)
                : HttpsTrustManager.ofServers(() -> bundle, time);
    }
}
