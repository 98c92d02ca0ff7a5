package dev.covey.master.openstack;

import java.util.List;
import java.util.Optional;

/**
 * What a stack is to hold.
 *
 * @param name a letter, then letters, digits and {@code _.-}; unique in the project
 * @param owner the elastic cluster's id, a UUID. It is kept in the stack's tags, and a stack of the
 *     same name without it is never touched.
 */
public record StackOrder(
        String name,
        String owner,
        Entrance entrance,
        List<Server> servers,
        Optional<Bastion> bastion) {

    /**
     * A server with a public address that takes SSH, and by which alone the others take it.
     *
     * @param image id or name, as the others
     */
    public record Bastion(String image, String flavor, String keypair) {}

    /** Copies the servers. */
    public StackOrder {
        servers = List.copyOf(servers);
    }

    /**
     * Where the servers are reached.
     *
     * @param network id or name of the one that the load balancer is in
     * @param publicNetwork id or name of the one that gives it a floating IP; empty for none
     * @param dnsZone name of the Designate zone that gets a record; empty for none
     * @param dnsName the record's label; empty for the stack's name
     * @param port of the load balancer; 0 for none, and a public address for each server
     * @param instancePort of the servers
     * @param http whether requests are balanced, and not connections
     * @param healthPath asked of each server by HTTP; empty if a connection is proof enough
     */
    public record Entrance(
            String network,
            String publicNetwork,
            String dnsZone,
            String dnsName,
            int port,
            int instancePort,
            boolean http,
            String healthPath) {

        /** Whether a load balancer leads to the servers. */
        boolean isBalanced() {
            return port > 0;
        }
    }

    /**
     * A server. Any change but that of {@code name} and {@code leaving} makes it again.
     *
     * @param id of its instance: lower-case letters, digits and {@code -}
     * @param image id or name, as the next three
     * @param keypair empty for none
     * @param userData what cloud-init gets; empty for nothing
     * @param leaving gets no new connections
     */
    public record Server(
            String id,
            String name,
            String image,
            String flavor,
            String network,
            String keypair,
            String userData,
            boolean leaving) {}
}
