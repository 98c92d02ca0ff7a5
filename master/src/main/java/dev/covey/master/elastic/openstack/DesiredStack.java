package dev.covey.master.elastic.openstack;

import dev.covey.model.Copyable;
import java.util.List;
import java.util.Optional;

/**
 * The desired contents of a Heat stack.
 *
 * @param name a letter, then letters, digits and {@code _.-}; unique in the project
 * @param owner the elastic cluster's id, a UUID. It is kept in the stack's tags, and a stack of the same name without
 *     it is never touched.
 */
@Copyable
public record DesiredStack(
        String name, String owner, ListenerConfig listener, List<Server> servers, Optional<Bastion> bastion)
        implements DesiredStackBuilder.With {

    /**
     * A server with a public address that is the only SSH route to the others.
     *
     * @param image id or name, like the flavor
     */
    public record Bastion(String image, String flavor, String keypair) {}

    /** Copies the servers. */
    public DesiredStack {
        servers = List.copyOf(servers);
    }

    /**
     * How clients reach the servers.
     *
     * @param network id or name of the load balancer's network
     * @param publicNetwork id or name of the floating IP network; empty for none
     * @param dnsZone name of the Designate zone that gets a record; empty for none
     * @param dnsName the record's label; empty for the stack's name
     * @param port load balancer port; 0 gives each server its own public address instead
     * @param instancePort the servers' port
     * @param http whether to balance HTTP requests instead of TCP connections
     * @param healthPath HTTP health check path; empty for a TCP check
     */
    public record ListenerConfig(
            String network,
            String publicNetwork,
            String dnsZone,
            String dnsName,
            int port,
            int instancePort,
            boolean http,
            String healthPath) {

        /** Returns whether the servers are behind a load balancer. */
        boolean isBalanced() {
            return port > 0;
        }
    }

    /**
     * A desired server. Changing anything but {@code name} or {@code leaving} recreates it.
     *
     * @param id its instance's id: lower-case letters, digits and {@code -}
     * @param image id or name, like flavor and network
     * @param keypair empty for none
     * @param userData cloud-init data; empty for none
     * @param leaving whether it is draining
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
