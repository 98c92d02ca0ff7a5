/**
 * Implements the VPN driver for Xray-core. Xray runs as a separate process, controlled over a socket in a private
 * directory. Inbounds and users change without a restart, and the process survives restarts of the agent.
 *
 * <p>Xray does not close a removed user's connections. It therefore reports each connection and its user over a second
 * socket, and the driver closes them individually in the kernel. Other users behind the same address are not affected.
 */
@NullMarked
package dev.covey.agent.vpn.xray;

import org.jspecify.annotations.NullMarked;
