package dev.covey.master.fleet;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterTombstone;
import dev.covey.model.HostPort;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.RemoteCluster;
import dev.covey.model.Resource;
import java.util.List;

/**
 * The addresses and credentials of a linked cluster.
 *
 * @param caDigest SHA-256 of its authority's certificate, hex
 * @param token in plain text
 */
public record RemoteClusterAccess(List<HostPort> addresses, String caDigest, String token) {

    public RemoteClusterAccess {
        addresses = List.copyOf(addresses);
    }

    /** Unseals a linked cluster's credentials; throws if it is archived. */
    public static RemoteClusterAccess of(Resource<ClusterSpec, ?> cluster, StoreSealer seals) {
        RemoteCluster remote = cluster.spec().remote().orElseThrow();
        String token =
                remote.token()
                        .map(stored -> seals.open(cluster.key().specRow(), stored))
                        .orElseThrow(() -> archived(cluster.name(), remote));
        return new RemoteClusterAccess(remote.addresses(), remote.caDigest(), token);
    }

    private static ProblemException archived(String name, RemoteCluster remote) {
        return new ProblemException(
                new Problem.Conflict(
                        "cluster_archived",
                        "Expected a linked cluster, but '%s' is archived. ".formatted(name)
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
