package dev.covey.master.vpn.subscription.choice;

import java.util.Set;

/**
 * The routes, inbounds and overload state from which subscriptions are built.
 *
 * @param busy ids of the inbounds that should get no more users
 */
public record RoutingSnapshot(VpnTopology topology, Set<String> busy) {}
