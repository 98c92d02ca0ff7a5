/**
 * Exits: proxies, tunnels and addresses through which chosen VPN traffic leaves. Masters assign them and sum up their
 * health. Each worker probes its exits and reroutes by itself (decision 112).
 */
@NullMarked
package dev.covey.master.vpn.exits;

import org.jspecify.annotations.NullMarked;
