package dev.covey.runtime.quorum;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes how many voter or zone failures the Raft group can survive.
 *
 * @param votes all voters, reachable or not
 */
public record FaultTolerance(List<Vote> votes) {

    /**
     * One voter.
     *
     * @param zone its failure domain; empty if unknown
     * @param reachable whether it is reachable
     */
    public record Vote(String zone, boolean reachable) {}

    /** Copies the list. */
    public FaultTolerance {
        votes = List.copyOf(votes);
    }

    /** Returns the size of a majority. */
    public int needed() {
        return votes.size() / 2 + 1;
    }

    /** Returns the number of reachable voters. */
    public int reached() {
        return (int) reachable().count();
    }

    /** Returns whether a majority is reachable. */
    public boolean quorate() {
        return reached() >= needed();
    }

    /** Returns how many more voters can fail without losing quorum. */
    public int mayLose() {
        return Math.max(0, reached() - needed());
    }

    /** Returns the zones whose failure would lose quorum, sorted. Empty if any single voter's failure already would. */
    public List<String> fatalZones() {
        return mayLose() == 0
                ? List.of()
                : reachable()
                        .map(Vote::zone)
                        .filter(zone -> !zone.isEmpty())
                        .distinct()
                        .filter(zone -> reached() - in(zone) < needed())
                        .sorted()
                        .toList();
    }

    /** Returns the number of reachable voters in a zone. */
    public int in(String zone) {
        return (int) reachable().filter(vote -> vote.zone().equals(zone)).count();
    }

    /** Returns the warning about unreachable voters, if there are any. */
    public Optional<String> warning() {
        if (reached() == votes.size()) {
            return Optional.empty();
        }
        String survives = mayLose() == 0 ? "no further loss" : "the loss of %d more".formatted(mayLose());
        return Optional.of(
                "%d of %d votes are available: the cluster survives %s.".formatted(reached(), votes.size(), survives));
    }

    /** Returns whether a text came from {@link #warning}. */
    public static boolean isWarning(String text) {
        return text.matches("[0-9]+ of [0-9]+ votes are available: .*");
    }

    private Stream<Vote> reachable() {
        return votes.stream().filter(Vote::reachable);
    }
}
