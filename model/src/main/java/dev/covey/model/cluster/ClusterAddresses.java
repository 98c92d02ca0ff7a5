package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostPort;
import java.util.List;

/**
 * What a client keeps in order to find a cluster again after its masters have changed.
 *
 * @param masters HTTPS addresses of the masters, then the stable addresses
 * @param nodes HTTPS addresses of some other nodes, which can say where the masters are
 * @param authorities the cluster's CA certificates as PEM, the issuing one first
 */
public record ClusterAddresses(List<HostPort> masters, List<HostPort> nodes, String authorities) {

    /** The most addresses in each list. */
    public static final int MAX_ADDRESSES = 24;

    /** The path at which any node answers the hash of a credential with the masters' addresses. */
    public static final String LOCATE_PATH = "/v1/masters:locate";

    private static final int MAX_PEM_LENGTH = 16 << 10;

    public ClusterAddresses {
        masters = List.copyOf(masters);
        nodes = List.copyOf(nodes);
        FieldChecks.maxCount("masters", masters.size(), MAX_ADDRESSES);
        FieldChecks.maxCount("nodes", nodes.size(), MAX_ADDRESSES);
        FieldChecks.range("authorities", authorities.length(), 1, MAX_PEM_LENGTH);
    }
}
