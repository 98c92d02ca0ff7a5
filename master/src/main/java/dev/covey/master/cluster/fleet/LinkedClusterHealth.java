package dev.covey.master.cluster.fleet;

import java.time.Instant;
import java.util.Optional;

/**
 * This master's view of a linked cluster's health.
 *
 * @param last the last reported status; absent until the cluster has responded once
 * @param away present only while the cluster is unreachable
 */
public record LinkedClusterHealth(Optional<LinkedClusterSnapshot> last, Optional<Away> away) {

    /**
     * Records that a cluster is unreachable from here; it may still be healthy.
     *
     * @param since time of the first failed check
     */
    public record Away(Instant since, String why) {}
}
