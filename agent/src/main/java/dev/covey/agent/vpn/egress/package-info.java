/**
 * Keeps VPN users away from private networks and from the cluster's nodes. The kernel checks the address of each packet
 * that the core sends for a user, so it does not matter how the user named the destination. See decision 27.
 */
@NullMarked
package dev.covey.agent.vpn.egress;

import org.jspecify.annotations.NullMarked;
