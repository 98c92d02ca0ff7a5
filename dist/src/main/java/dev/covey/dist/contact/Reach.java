package dev.covey.dist.contact;

import dev.covey.master.rows.Recovery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far a master's copy of the database reaches, as it says itself.
 *
 * @param node its node id
 * @param quorum whether a majority confirms what it has
 * @param leader the node that it believes to lead; empty for none
 * @param term that it is in
 * @param changedAt cluster time of the last change that it has
 * @param recoveries all that its cluster has seen, the last one last
 */
public record Reach(
        String node,
        long incarnation,
        boolean quorum,
        String leader,
        long term,
        long revision,
        Optional<Instant> changedAt,
        List<Parting> recoveries) {

    /** Copies the list. */
    public Reach {
        recoveries = List.copyOf(recoveries);
    }

    /**
     * A forced recovery.
     *
     * @param incarnation that it began
     * @param survivor the node that went on
     * @param lost the masters that were left outside
     * @param had what the survivor's log had
     */
    public record Parting(
            long incarnation, Instant at, String survivor, List<String> lost, Recovery.Had had) {

        /** Copies the list. */
        public Parting {
            lost = List.copyOf(lost);
        }
    }

    /** The forced recovery that left a node outside, if there was one. */
    public Optional<Parting> without(String outside) {
        return recoveries.reversed().stream().filter(r -> r.lost().contains(outside)).findFirst();
    }
}
