/**
 * Connections between two workers for migrations and replicas, with mutual TLS. A worker listens only while its
 * assignments announce a transfer, and accepts the transfer only from the node that the assignments name.
 */
@NullMarked
package dev.covey.agent.guests.transfer;

import org.jspecify.annotations.NullMarked;
