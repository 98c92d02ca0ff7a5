package dev.covey.master.cluster.membership;

import dev.covey.model.Kind;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/** Names the ports that a product opens to everybody. VPN users and guests may reach only these ports of a node. */
public interface PublicPorts {
    /**
     * A TCP port.
     *
     * @param floatingAddress another address at which the node serves the port; empty for none
     * @param ofBalancer whether a load balancer listens on it
     */
    record OpenPort(String node, int port, String floatingAddress, boolean ofBalancer) {}

    /** Returns the ports of all nodes. */
    Stream<OpenPort> ports(Resources resources);

    /** Returns the kinds whose specifications the ports depend on, besides nodes and the cluster. */
    List<Kind> inputs();

    /** Returns whether an agent's report on the assignment with this key can change the ports. */
    default boolean dependsOnReport(String itemKey) {
        return false;
    }
}
