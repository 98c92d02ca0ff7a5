/**
 * Subscriptions on nodes that are not masters: the messages that they exchange with masters, both ends of that
 * exchange, and the copies that they serve while no master answers (decision 29). The package {@code node.process}
 * listens for requests and connects to the masters.
 */
@NullMarked
package dev.covey.master.vpn.subscription.relay;

import org.jspecify.annotations.NullMarked;
