/**
 * Limits the devices that fetch a user's subscription, and the addresses from which a user connects at once (decision
 * 72). The package {@code subscription} decides what a refused app sees, and the agent closes the connections.
 */
@NullMarked
package dev.covey.master.vpn.devices;

import org.jspecify.annotations.NullMarked;
