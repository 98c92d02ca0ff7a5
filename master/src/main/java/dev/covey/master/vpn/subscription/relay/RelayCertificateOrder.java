package dev.covey.master.vpn.subscription.relay;

import dev.covey.model.HostLiterals;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.x509.PeerName;
import dev.covey.runtime.resource.Resources;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Decides what the cluster's authority certifies for the HTTPS port of a node that is no master. */
public final class RelayCertificateOrder {

    private static final Duration LIFE = Duration.ofDays(30);

    private RelayCertificateOrder() {}

    /**
     * Returns the order for a node's public address. A node chooses that address when it joins, so one that belongs to
     * a master or an older node is left out: browsers compare nothing but the host.
     */
    public static CertificateTemplate of(Resources resources, String cluster, String node, PublicKey key) {
        String host = resources.require(Type.NODE, node).spec().publicAddress();
        Set<String> hosts = reserved(resources, node).anyMatch(other -> isSame(host, other)) ? Set.of() : Set.of(host);
        boolean address = HostLiterals.isAddress(host);
        return new CertificateTemplate(
                new PeerName(cluster, PeerName.Kind.RELAY, node),
                key,
                address ? Set.of() : hosts,
                address ? hosts : Set.of(),
                LIFE);
    }

    private static Stream<String> reserved(Resources resources, String self) {
        List<String> hosts = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1"));
        resources
                .ownCluster()
                .ifPresent(
                        cluster -> hosts.addAll(cluster.spec().stableAddress().hosts()));
        Instant joined = resources.require(Type.NODE, self).meta().createdAt();
        for (Resource<NodeSpec, NodeStatus> node : resources.list(Type.NODE)) {
            boolean older = node.meta().createdAt().isBefore(joined);
            if ((older || node.spec().master()) && !node.id().equals(self)) {
                hosts.addAll(node.spec().hosts());
            }
        }
        return hosts.stream();
    }

    private static boolean isSame(String one, String other) {
        return (HostLiterals.isAddress(one) && HostLiterals.isAddress(other))
                ? HostLiterals.require("host", one).equals(HostLiterals.require("host", other))
                : one.equalsIgnoreCase(other);
    }
}
