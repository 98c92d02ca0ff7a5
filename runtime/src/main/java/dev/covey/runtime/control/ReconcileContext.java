package dev.covey.runtime.control;

import dev.covey.model.ResourceMeta;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * The inputs of one call to {@link Controller#reconcile}.
 *
 * @param resources the stored resources; every read becomes a precondition of the plan's transaction
 * @param epoch the leader term's epoch, such as {@code 1.4}
 * @param time cluster time, for dates
 * @param nanos monotonic time, for intervals
 * @param news updates from this key's effects since the last committed plan, oldest first
 */
public record ReconcileContext(Resources resources, String epoch, Instant time, long nanos, List<EffectUpdate> news) {
    /** Copies the list. */
    public ReconcileContext {
        news = List.copyOf(news);
    }

    /** Returns the store view, with reads tracked. */
    public StoreView view() {
        return resources.view();
    }

    /**
     * Returns a view whose reads do not become preconditions, for controllers that treat each row independently. The
     * plan must add a condition for each row that it changes.
     */
    public StoreView untrackedView() {
        return view() instanceof ReadTrackingView reads ? reads.untracked() : view();
    }

    /** Returns the resources of {@link #untrackedView}. Only rows that have changed are decoded again. */
    public Resources untrackedResources() {
        return resources.at(untrackedView());
    }

    /** Creates a transaction builder on this view. */
    public TransactionBuilder newTransaction() {
        return new TransactionBuilder(view());
    }

    /** Adds an event to a transaction. Its id is deterministic, so the same reconciliation yields the same id. */
    public TransactionBuilder event(TransactionBuilder builder, EventSpec event) {
        String cause = String.join("\n", event.reason(), event.subject(), event.text());
        String id = id(cause);
        return builder.create(ResourceMeta.first(id, id, time), event);
    }

    /**
     * Returns a deterministic, time-ordered id for a new resource.
     *
     * @param what distinguishes it from other ids created in this reconciliation
     */
    public String id(String what) {
        String cause = String.join("\n", what, epoch, Long.toString(view().revision()));
        byte[] hash = Sha256Digests.sha256(Json.utf8(cause));
        long millis = Math.max(0, time.toEpochMilli()) & 0xffff_ffff_ffffL;
        return "%012x-%s".formatted(millis, HexFormat.of().formatHex(hash, 0, 4));
    }
}
