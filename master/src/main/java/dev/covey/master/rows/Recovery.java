package dev.covey.master.rows;

import dev.covey.model.json.Json;
import dev.covey.runtime.store.Change;
import dev.covey.runtime.store.Row;
import dev.covey.runtime.store.View;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A forced recovery, in the row {@code h/recovery/INCARNATION}: one master went on alone with what
 * it had, or with what a backup had.
 *
 * @param incarnation that it began
 * @param at the wall clock of the survivor then
 * @param by who did it, such as {@code root@three}
 * @param survivor its node id
 * @param name of the survivor then
 * @param lost the masters that were left outside
 * @param had what the survivor's log had
 */
public record Recovery(
        long incarnation,
        Instant at,
        String by,
        String survivor,
        String name,
        List<Lost> lost,
        Had had) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "h/recovery/";

    /** Copies the list. */
    public Recovery {
        lost = List.copyOf(lost);
    }

    /** A master that was left outside. */
    public record Lost(String id, String name) {}

    /**
     * How far the survivor's copy reached, so that a lost master can list what only it has.
     *
     * @param committed the last revision that the survivor knew to be committed
     * @param last the last revision in its log; other masters may differ between the two
     */
    public record Had(long committed, long last) {}

    /** All that there were, the last one last. */
    public static List<Recovery> all(View view) {
        return view.list(PREFIX).stream()
                .map(Row::value)
                .map(value -> Json.read(value, Recovery.class))
                .sorted(Comparator.comparingLong(Recovery::incarnation))
                .toList();
    }

    /** The last one that left a master outside. */
    public static Optional<Recovery> without(View view, String node) {
        return all(view).reversed().stream().filter(r -> r.left(node)).findFirst();
    }

    /** Whether a master was left outside. */
    public boolean left(String node) {
        return lost.stream().anyMatch(one -> one.id().equals(node));
    }

    /** The change that writes it. */
    public Change.Put put() {
        return new Change.Put(PREFIX + incarnation, Json.bytes(this));
    }

    /** What a node that the cluster does not know any more is told of it. */
    public String words(String node) {
        return "A recovery on master '%s' began epoch %d at %s without "
                        .formatted(name, incarnation, at.truncatedTo(ChronoUnit.SECONDS))
                + (left(node)
                        ? "this master. 'covey quorum diverged' lists what only it has."
                        : "this node: it was removed since, or joined after the recovered state.");
    }
}
