package dev.covey.master.guests.placement;

import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * An administrator's decision on a blocked volume, in the row {@code e/volume-decision/ID}. The instances controller
 * deletes the row once the volume is in use again, so a decision never applies to a later incident.
 *
 * @param node id of the worker whose copy a restored cluster is to use; empty to accept the loss of a failover
 * @param incarnation of the cluster in which it was made
 */
@StoredAt(VolumeDecision.PREFIX)
public record VolumeDecision(String node, long incarnation) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "e/volume-decision/";

    /** Returns the decision on a volume, unless it came with a backup. */
    static Optional<VolumeDecision> of(StoreView view, String volume) {
        return view.get(PREFIX + volume)
                .map(row -> row.decode(VolumeDecision.class))
                .filter(decision -> decision.incarnation() == view.incarnation());
    }

    /** Stores it, on the condition that the volume's status is still the one that the administrator has seen. */
    public void write(StoreView view, PlacedVolume volume, TransactionBuilder builder) {
        String status = volume.resource().key().statusRow();
        builder.expect(status, view.get(status).map(StoreRow::modRevision).orElse(0L));
        builder.put(PREFIX + volume.id(), this);
    }
}
