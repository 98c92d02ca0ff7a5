package dev.covey.master.guests.placement;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When the masters last heard the worker of a replicated volume, in the row {@code o/volume-contact/ID}. After the
 * whole cluster was off, only this row tells until when that worker can have run its singleton.
 *
 * @param node id of the volume's worker
 * @param incarnation of the cluster that has written the row
 * @param replicaStart the {@link ObservedVolume#recentStart} of the replica at that time
 */
@StoredAt(VolumeContact.PREFIX)
public record VolumeContact(String node, long incarnation, Instant heardAt, Optional<Long> replicaStart) {
    /** The prefix of all these rows. */
    public static final String PREFIX = "o/volume-contact/";

    /** The row is written again when it has this age. */
    static final Duration REFRESH = Duration.ofSeconds(30);

    /** The most by which {@link #heardAt} precedes the last contact. */
    static final Duration PRECISION = REFRESH.plusSeconds(15);

    /** Returns the row of a volume, unless it is about an earlier worker or came with a backup. */
    static Optional<VolumeContact> of(StoreView view, PlacedVolume volume) {
        return view.get(PREFIX + volume.id())
                .map(row -> row.decode(VolumeContact.class))
                .filter(contact ->
                        contact.node().equals(volume.location().node()) && contact.incarnation() == view.incarnation());
    }
}
