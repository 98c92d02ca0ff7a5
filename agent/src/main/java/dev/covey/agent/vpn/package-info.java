/**
 * Applies a worker's assigned inbounds and users to its VPN driver. It enforces users' expiry even when no master is
 * reachable.
 */
@NullMarked
package dev.covey.agent.vpn;

import org.jspecify.annotations.NullMarked;
