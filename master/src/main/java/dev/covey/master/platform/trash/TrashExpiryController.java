package dev.covey.master.platform.trash;

import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Empties the entries whose time is over. While the database is nearly full, it also empties the oldest ones that have
 * no data on workers, because a deletion must make room.
 *
 * @param leftRows the prefixes of the rows that entries may leave
 */
public record TrashExpiryController(List<String> leftRows) implements Controller {
    private static final String ALL = "all";
    private static final int PAGE = 64;
    private static final int FULL_PERCENT = 95;
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "trash-expiry";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.TRASH));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return TrashRows.outputs(leftRows);
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(ALL);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        boolean full = StoreCapacity.of(resources.view())
                .filter(capacity -> resources.view().costBytes() > capacity.limitBytes() / 100 * FULL_PERCENT)
                .isPresent();
        TransactionBuilder builder = context.newTransaction();
        Iterator<Resource<TrashSpec, NoStatus>> entries = oldestFirst(resources).iterator();
        if (!entries.hasNext()) {
            return ReconcilePlan.NOTHING;
        }
        int early = 0;
        while (entries.hasNext()) {
            var entry = entries.next();
            Optional<Instant> expiry = TrashRows.expiry(resources, entry);
            boolean due = expiry.filter(at -> !at.isAfter(context.time())).isPresent();
            if ((expiry.isPresent() && !due && !full) || !TrashRows.fits(builder, entry.spec())) {
                break;
            }
            if (due || (expiry.isPresent() && entry.spec().data().isEmpty())) {
                TrashRows.empty(builder, entry);
                early += due ? 0 : 1;
            }
        }
        if (early > 0) {
            context.event(
                    builder,
                    new EventSpec(
                            EventSpec.Severity.WARNING,
                            "trash_emptied",
                            resources.needOwnCluster().key().toString(),
                            "The database is nearly full, so Covey has emptied the oldest of what users have deleted: %d in all."
                                    .formatted(early)));
        }
        return ReconcilePlan.of(builder, "emptying the trash").withRequeueAfter(POLL_INTERVAL);
    }

    /** Reads a page at a time, because the trash may have 100,000 users of which only the first matters. */
    private static Stream<Resource<TrashSpec, NoStatus>> oldestFirst(Resources resources) {
        String prefix = Key.specPrefix(CoreKinds.TRASH);
        return Stream.iterate(
                        resources.view().list(prefix, "", PAGE),
                        page -> !page.isEmpty(),
                        page -> resources.view().list(prefix, page.getLast().key(), PAGE))
                .flatMap(List::stream)
                .flatMap(row -> resources.getIfReadable(CoreKinds.TRASH, row.id()).stream());
    }
}
