package dev.covey.master.vpn.split;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.vpn.SplitEntries;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the entries of a split list from untrusted lines, without duplicates. For one thread. */
final class SplitListParser {

    /** With a list's own entries, this much fits into one reply to a worker. */
    static final int MAX_BYTES = 700_000;

    private static final int MAX_ENTRIES = 50_000;

    private final Set<String> domains = new TreeSet<>();
    private final Set<String> networks = new TreeSet<>();
    private int bytes;
    private int skipped;

    /**
     * Adds lines. {@code #} starts a comment.
     *
     * @return whether most of them are entries; an error page or an empty file is no list
     * @throws ProblemException if the list becomes too large
     */
    boolean add(Stream<String> lines) {
        int balance = lines.map(
                        line -> line.split("#", 2)[0].replace("\uFEFF", "").strip())
                .filter(line -> !line.isEmpty())
                .mapToInt(line -> addEntry(line) ? 1 : -1)
                .sum();
        return balance > 0;
    }

    private boolean addEntry(String text) {
        Optional<String> network = SplitEntries.network(text);
        Optional<String> entry = network.or(() -> SplitEntries.domain(text));
        if (entry.isEmpty()) {
            skipped++;
            return false;
        }
        if ((network.isPresent() ? networks : domains).add(entry.get())) {
            bytes += entry.get().length() + 1;
        }
        if (bytes > MAX_BYTES || domains.size() + networks.size() > MAX_ENTRIES) {
            throw new ProblemException(new Problem.LimitReached(
                    "split_list_too_large",
                    "The sources have more than 50,000 entries or 700 kB. Use fewer or aggregated ones."));
        }
        return true;
    }

    DownloadedList result() {
        return new DownloadedList(
                new DestinationSet(String.join(" ", domains), String.join(" ", networks)),
                domains.size() + networks.size(),
                skipped);
    }
}
