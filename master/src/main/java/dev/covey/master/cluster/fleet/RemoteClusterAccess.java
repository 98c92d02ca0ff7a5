package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.cluster.RemoteCluster;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses and credentials of a linked cluster.
 *
 * @param caDigest SHA-256 of its authority's certificate, hex
 * @param token in plain text
 * @param discovered what the cluster said about itself; its CAs replace the digest
 */
public record RemoteClusterAccess(
        List<HostPort> addresses, String caDigest, String token, Optional<ClusterAddresses> discovered) {

    public RemoteClusterAccess {
        addresses = List.copyOf(addresses);
    }

    /** Creates the access to a cluster that has not described itself yet. */
    public RemoteClusterAccess(List<HostPort> addresses, String caDigest, String token) {
        this(addresses, caDigest, token, Optional.empty());
    }

    /** Returns the addresses that may be a master's: the given ones, then the discovered ones. */
    List<HostPort> masters() {
        return Stream.concat(addresses.stream(), discovered.stream().flatMap(d -> d.masters().stream()))
                .distinct()
                .toList();
    }

    /** Returns every known address of the cluster. */
    List<HostPort> nodes() {
        return Stream.concat(masters().stream(), discovered.stream().flatMap(d -> d.nodes().stream()))
                .distinct()
                .toList();
    }

    /** Unseals a linked cluster's credentials; throws if it is archived. */
    public static RemoteClusterAccess of(Resource<ClusterSpec, ?> cluster, StoreSealer seals) {
        RemoteCluster remote = cluster.spec().remote().orElseThrow();
        String token = remote.token()
                .map(stored -> seals.open(cluster.key().specRow(), stored))
                .orElseThrow(() -> archived(cluster.name(), remote));
        return new RemoteClusterAccess(remote.addresses(), remote.caDigest(), token, remote.discovered());
    }

    private static ProblemException archived(String name, RemoteCluster remote) {
        return new ProblemException(new Problem.Conflict(
                "cluster_archived",
                "Cluster '%s' is archived. ".formatted(name)
                        + remote.tombstone()
                                .map(ClusterTombstone::notice)
                                .orElse("Link it again with 'covey cluster link'.")));
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "Contact" + addresses;
    }
}
