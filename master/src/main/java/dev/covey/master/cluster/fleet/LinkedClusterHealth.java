package dev.covey.master.cluster.fleet;

import java.time.Instant;
import java.util.Optional;

/**
 * This master's view of a linked cluster's health.
 *
 * @param last absent until it has answered once
 * @param away absent while it answers
 */
public record LinkedClusterHealth(Optional<LinkedClusterSnapshot> last, Optional<Away> away) {

    /**
     * Records that a cluster is unreachable from here; it may still be healthy.
     *
     * @param since time of the first failed check
     */
    public record Away(Instant since, String why) {}
}
