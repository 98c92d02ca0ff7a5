/**
 * Limits the devices that fetch a user's subscription, and the addresses from which a user connects at once (decision
 * 72). What a refused app sees is left to {@code subscription}, and closing connections to the agent.
 */
@NullMarked
package dev.covey.master.vpn.devices;

import org.jspecify.annotations.NullMarked;
