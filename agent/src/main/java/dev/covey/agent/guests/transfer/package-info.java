/**
 * Connections between two workers for migrations and replicas, with mutual TLS. A worker listens only while its
 * assignments announce a transfer, and accepts it only from the node that they name.
 */
@NullMarked
package dev.covey.agent.guests.transfer;

import org.jspecify.annotations.NullMarked;
