package dev.covey.wire.link;

import dev.covey.model.net.HostPort;
import java.time.Duration;

/**
 * The measured health of one network link to another node.
 *
 * @param healthy whether the node responds on it
 * @param active whether connections currently use it
 * @param roundTrip the round-trip time; zero if the node never responded
 * @param late the share of about the last hundred heartbeats that were answered late or never, 0-1
 */
public record LinkHealth(HostPort address, boolean healthy, boolean active, Duration roundTrip, double late) {}
