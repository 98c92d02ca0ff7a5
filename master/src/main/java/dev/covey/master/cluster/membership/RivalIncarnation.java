package dev.covey.master.cluster.membership;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Records that another incarnation of this cluster is running. This happens, for example, if a backup is restored and a
 * standby is promoted too. Neither incarnation can tell which has the data that matters, so both warn and keep running.
 *
 * @param node the address of the master that runs the other incarnation, or the name of a node that follows that master
 * @param seenAt cluster time
 */
@StoredAt(RivalIncarnation.PREFIX)
public record RivalIncarnation(long incarnation, String node, Instant seenAt) {
    /** Followed by this cluster's incarnation, so that a new one starts without the warning. */
    static final String PREFIX = "o/rival/";

    private static final Duration REFRESH = Duration.ofSeconds(15);
    private static final Duration LIFE = Duration.ofSeconds(90);

    /** Returns the change that stores it; empty if a recent record makes that unnecessary. */
    public Optional<RowMutation.Put> put(StoreView view) {
        return seenAfter(view, seenAt.minus(REFRESH)).isPresent()
                ? Optional.empty()
                : Optional.of(new RowMutation.Put(PREFIX + view.incarnation(), this));
    }

    /** Returns the rival while it keeps being seen. */
    public static Optional<RivalIncarnation> current(StoreView view, Instant now) {
        return seenAfter(view, now.minus(LIFE));
    }

    private static Optional<RivalIncarnation> seenAfter(StoreView view, Instant since) {
        return view.get(PREFIX + view.incarnation())
                .map(row -> row.decode(RivalIncarnation.class))
                .filter(rival -> rival.seenAt().isAfter(since));
    }
}
