/**
 * Enforces the firewall rules that the masters compiled for this node, in an nftables table of its own. The kernel
 * rolls back unconfirmed rules, and a systemd unit loads the confirmed ones at boot; neither needs the agent.
 */
@NullMarked
package dev.covey.agent.cluster.firewall;

import org.jspecify.annotations.NullMarked;
