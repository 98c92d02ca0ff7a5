package dev.covey.master.platform.capacity;

import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses commands that would grow the store beyond its {@link StoreCapacity}. The writes of controllers are not
 * checked, because part of the capacity is reserved for them.
 */
public final class CapacityGuard {

    /** A longer number or {@code false} for {@code true} is no growth. */
    private static final int NEGLIGIBLE_BYTES = 32;

    /** An update up to this size may use the reserve, so that what exists can still be operated. */
    private static final int SMALL_BYTES = 1024;

    /** These rows are pruned, and nobody could log in, delete or save a backup without them. */
    private static final List<String> UNLIMITED = Stream.of(
                    CoreKinds.AUDIT, CoreKinds.EVENT, CoreKinds.SESSION, CoreKinds.OPERATION)
            .flatMap(kind -> Stream.of(Key.specPrefix(kind), Key.statusPrefix(kind), Key.nameRow(kind, "")))
            .toList();

    private CapacityGuard() {}

    /**
     * Throws {@link ProblemException} if the changes do not fit. The time depends only on the number of changes.
     *
     * @param essential whether the changes may use the reserve whatever their size
     */
    public static void check(StoreView view, List<RowMutation> changes, boolean essential) {
        Optional<StoreCapacity> capacity = changes.isEmpty() ? Optional.empty() : StoreCapacity.of(view);
        if (capacity.isEmpty()
                || view.costBytes() + mostGrowth(changes) <= capacity.get().limitBytes()) {
            return;
        }
        long growth = changes.stream()
                .filter(change -> !isUnlimited(change))
                .mapToLong(view::growth)
                .sum();
        long after = view.costBytes() + growth;
        if (growth <= NEGLIGIBLE_BYTES || after <= capacity.get().limitBytes()) {
            return;
        }
        boolean small = growth <= SMALL_BYTES && changes.stream().noneMatch(change -> createsResource(view, change));
        if (!(essential || small) || after > capacity.get().ceilingBytes()) {
            throw full(capacity.get());
        }
    }

    /** Returns the growth if every row were new, which takes no lookup. */
    private static long mostGrowth(List<RowMutation> changes) {
        long bytes = 0;
        for (RowMutation change : changes) {
            bytes += change.costBytes();
        }
        return bytes;
    }

    private static boolean createsResource(StoreView view, RowMutation change) {
        return change instanceof RowMutation.Put
                && change.key().startsWith(Key.SPECS)
                && !isUnlimited(change)
                && view.get(change.key()).isEmpty();
    }

    private static boolean isUnlimited(RowMutation change) {
        return UNLIMITED.stream().anyMatch(change.key()::startsWith);
    }

    private static ProblemException full(StoreCapacity capacity) {
        return new ProblemException(new Problem.LimitReached(
                "quota",
                "The database is full: '%s' has memory for %d MiB of data. Nothing was done."
                                .formatted(capacity.node(), capacity.limitBytes() >> 20)
                        + " Delete what you do not need, or give that server more memory."));
    }
}
