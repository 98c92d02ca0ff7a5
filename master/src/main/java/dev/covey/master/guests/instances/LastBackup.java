package dev.covey.master.guests.instances;

import dev.covey.model.StoredAt;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Optional;

/**
 * The newest backup that this cluster has made of an instance, in the row {@code o/last-backup/ID}. The repository has
 * all of them, but only a worker can read it.
 *
 * @param repository its id
 * @param backup its id in the repository
 * @param at when the backup began
 */
@StoredAt(LastBackup.PREFIX)
public record LastBackup(String repository, String backup, Instant at) {
    /** The prefix of all these rows. */
    public static final String PREFIX = "o/last-backup/";

    /** Returns the row of an instance, unless the backup's repository has been removed. */
    static Optional<LastBackup> of(Resources resources, String instance) {
        return resources
                .view()
                .get(PREFIX + instance)
                .map(row -> row.decode(LastBackup.class))
                .filter(last -> resources.exists(GuestKinds.REPOSITORY, last.repository()));
    }

    /** Returns the id of the instance whose newest backup has this id. */
    public static Optional<String> instanceOf(StoreView view, String backup) {
        return view.list(PREFIX).stream()
                .filter(row -> row.decode(LastBackup.class).backup().equals(backup))
                .map(StoreRow::id)
                .findFirst();
    }
}
