/**
 * Keeps containers and virtual machines from the worker, its neighbours and the cluster's nodes, with the rules that
 * apply to VPN users. Who reaches a guest is left to {@code network} and the firewall.
 */
@NullMarked
package dev.covey.agent.guests.egress;

import org.jspecify.annotations.NullMarked;
