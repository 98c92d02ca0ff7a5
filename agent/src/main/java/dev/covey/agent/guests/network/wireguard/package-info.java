/**
 * Connects private networks across nodes with WireGuard (wg(8)). Each node has one device, with routes to the instances
 * of its peers. Bridges answer ARP for remote addresses (proxy ARP, RFC 1027), so a network looks like one segment.
 * Rules for nft(8) block all other traffic.
 */
@NullMarked
package dev.covey.agent.guests.network.wireguard;

import org.jspecify.annotations.NullMarked;
