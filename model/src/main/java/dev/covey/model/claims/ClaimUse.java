package dev.covey.model.claims;

import java.util.EnumSet;
import java.util.Set;

/** What a port, an address or a host name is used for. This decides who else may use it; see {@link #sharesWith}. */
public enum ClaimUse {
    /** A port of Covey's own protocols, or an address of a node, a gateway or a name server. */
    RESERVED,
    /** A node's HTTPS port, with the console and the API. */
    CONSOLE,
    SUBSCRIPTIONS,
    /** Imported subscription URLs over TLS. Other listeners forward their connections by server name. */
    IMPORTED_URLS,
    /**
     * Imported subscription URLs over plain HTTP. No listener can forward them, and on port 80 the default site would
     * receive their tokens.
     */
    PLAIN_IMPORTED_URLS,
    INBOUND,
    /** An inbound on port 443 that forwards visitors to the sites. */
    SITE_INBOUND,
    HOP,
    /** The port to which an inbound forwards unauthenticated clients. Whatever listens there is public. */
    MASQUERADE,
    /** Port 80 or 443 of the load balancer that all sites of a worker share. */
    SITES,
    /** A port that an elastic cluster has to itself on the workers of its load balancers. */
    BALANCER,
    INSTANCE,
    /** The published port of a stopped instance. A copy of an instance has the same ports until it is started. */
    STOPPED_INSTANCE,
    /** A port on which another program listens. */
    PROGRAM,
    DOMAIN,
    /** A domain that starts with {@code *.}. */
    WILDCARD_DOMAIN,
    /** A private network for instances. */
    NETWORK,
    FLOATING_ADDRESS,
    /** A subnet or a route of a machine. */
    HOST_NETWORK,
    /** The network interface of a virtual machine that should run. */
    GUEST_INTERFACE;

    /** Returns whether both uses can have the same item. The relation is symmetric. */
    public boolean sharesWith(ClaimUse other) {
        return tolerated().contains(other) || other.tolerated().contains(this);
    }

    /** Inbounds and domains have further rules for how they share, which their own checks apply. */
    private Set<ClaimUse> tolerated() {
        return switch (this) {
            case IMPORTED_URLS ->
                EnumSet.of(
                        IMPORTED_URLS, PLAIN_IMPORTED_URLS, CONSOLE, SUBSCRIPTIONS, INBOUND, SITE_INBOUND, HOP, SITES);
            case PLAIN_IMPORTED_URLS ->
                EnumSet.of(PLAIN_IMPORTED_URLS, CONSOLE, SUBSCRIPTIONS, INBOUND, SITE_INBOUND, HOP);
            case INBOUND -> EnumSet.of(INBOUND, SITE_INBOUND);
            case SITE_INBOUND -> EnumSet.of(SITE_INBOUND, SITES);
            case MASQUERADE -> EnumSet.complementOf(EnumSet.of(RESERVED, CONSOLE));
            case SITES -> EnumSet.of(SITES);
            case STOPPED_INSTANCE -> EnumSet.of(STOPPED_INSTANCE, INSTANCE);
            case DOMAIN -> EnumSet.of(DOMAIN, WILDCARD_DOMAIN);
            case WILDCARD_DOMAIN -> EnumSet.of(WILDCARD_DOMAIN, SUBSCRIPTIONS);
            case FLOATING_ADDRESS -> EnumSet.of(FLOATING_ADDRESS, HOST_NETWORK);
            case RESERVED -> EnumSet.of(HOST_NETWORK);
            case CONSOLE, SUBSCRIPTIONS, HOP, BALANCER, INSTANCE, PROGRAM, NETWORK, HOST_NETWORK, GUEST_INTERFACE ->
                EnumSet.noneOf(ClaimUse.class);
        };
    }

    /** Returns whether a load balancer listens on the port. */
    public boolean isBalancer() {
        return this == SITES || this == BALANCER;
    }

    /** Returns whether an instance publishes the port. */
    public boolean isInstance() {
        return this == INSTANCE || this == STOPPED_INSTANCE;
    }
}
