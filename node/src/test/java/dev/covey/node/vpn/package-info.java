/** Tests the masters' profiles against the agent's VPN core, with real Xray, sing-box and Mihomo clients. */
@NullMarked
package dev.covey.node.vpn;

import org.jspecify.annotations.NullMarked;
