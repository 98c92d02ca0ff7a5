package dev.covey.master.guests.placement;

import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The servers whose data a restored cluster takes from its backups. The restore writes this row, if the backups have
 * data. A worker that is not named here is waited for, and one that connects after all keeps what it has.
 *
 * @param replaced id of the node that the restoring machine has become
 * @param missingPools ids of that node's pools which the machine does not have
 * @param workers ids of the other workers for instances that the cluster had
 * @param silent ids of those that did not answer
 * @param repositories ids of those that the data comes from
 * @param notBefore by when the workers that have survived have connected
 * @param hasImages whether the masters have the images back
 */
@StoredAt(LostServers.ROW)
public record LostServers(
        long incarnation,
        String replaced,
        List<String> missingPools,
        List<String> workers,
        List<String> silent,
        List<String> repositories,
        Instant notBefore,
        boolean hasImages) {
    /** The key of the row. */
    public static final String ROW = "o/lost-servers";

    /** Returns the row, if it is of this incarnation. */
    public static Optional<LostServers> of(StoreView view) {
        return view.get(ROW)
                .map(row -> row.decode(LostServers.class))
                .filter(lost -> lost.incarnation() == view.incarnation());
    }

    /** Returns whether a volume was on a lost disk. Another worker may still have a copy; see {@link NewestCopy}. */
    public static boolean hadDiskOf(Resources resources, PlacedVolume volume) {
        String pool = volume.spec().pool();
        String node = volume.location().node();
        return volume.isUnverified(resources.view())
                && of(resources.view())
                        .filter(lost -> lost.includes(resources, node)
                                && (!node.equals(lost.replaced())
                                        || pool.isEmpty()
                                        || lost.missingPools().contains(pool)))
                        .isPresent();
    }

    /** Returns a copy for when the masters have the images back. */
    public LostServers withImages() {
        return new LostServers(incarnation, replaced, missingPools, workers, silent, repositories, notBefore, true);
    }

    /** Returns whether a node's data directory is lost. */
    public boolean includes(Resources resources, String node) {
        return node.equals(replaced)
                || !resources.exists(CoreKinds.NODE, node)
                || (silent.contains(node) && NewestCopy.isGone(resources, node));
    }

    /** Returns the ids of the workers that may have data which has moved since the backup. */
    public Stream<String> survivors(Resources resources) {
        return workers.stream().filter(node -> !includes(resources, node));
    }

    /** Returns whether a lost node may still return with its data. */
    public boolean mayReturn(Resources resources, String node) {
        return !node.equals(replaced) && resources.exists(CoreKinds.NODE, node);
    }

    /** Returns whether a worker has a pool, as far as the cluster knows. */
    public boolean hasPool(PlacedVolume volume, String node) {
        return volume.hasPoolOn(node)
                && !(node.equals(replaced)
                        && missingPools.contains(volume.spec().pool()));
    }
}
