/**
 * Implements the VPN driver for Xray-core. Xray runs as a separate process, controlled over a socket in a private
 * directory. Inbounds and users change without a restart, and the process survives restarts of the agent.
 *
 * <p>The process is built from {@code go/xray}, with Xray as a library. It knows the user of every connection, reports
 * new connections to the driver, and closes connections when the driver asks.
 */
@NullMarked
package dev.covey.agent.vpn.xray;

import org.jspecify.annotations.NullMarked;
