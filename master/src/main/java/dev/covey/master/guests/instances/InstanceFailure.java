package dev.covey.master.guests.instances;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The last failure of an instance, in the row {@code e/instance-failure/ID}. It outlives the instance, so it holds
 * names. The log stays on the worker.
 *
 * @param id of the instance
 * @param node id of the worker on which it failed
 * @param at when it was last recorded as failing
 */
@StoredAt(InstanceFailure.PREFIX)
public record InstanceFailure(
        String id, String name, String imageName, String node, String nodeName, String reason, Instant at) {
    /** The prefix of all these rows. */
    public static final String PREFIX = "e/instance-failure/";

    /** Returns all recorded failures, newest first. */
    public static List<InstanceFailure> list(StoreView view) {
        return view.list(PREFIX).stream()
                .map(row -> row.decode(InstanceFailure.class))
                .sorted(Comparator.comparing(InstanceFailure::at).reversed())
                .toList();
    }

    /** Returns the newest failure of an instance with this id or name. */
    public static Optional<InstanceFailure> find(StoreView view, String idOrName) {
        return list(view).stream()
                .filter(each -> each.id.equals(idOrName) || each.name.equalsIgnoreCase(idOrName))
                .findFirst();
    }
}
