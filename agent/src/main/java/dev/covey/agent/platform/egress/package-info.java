/** The nftables rules that keep traffic away from private networks and from the cluster's own nodes. */
@NullMarked
package dev.covey.agent.platform.egress;

import org.jspecify.annotations.NullMarked;
