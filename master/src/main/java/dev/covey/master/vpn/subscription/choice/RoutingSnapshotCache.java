package dev.covey.master.vpn.subscription.choice;

import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches the current routing snapshot. The topology follows every commit, but is built again only when one of its rows
 * has changed; the loads are read once a second. Safe from any thread.
 */
public final class RoutingSnapshotCache {

    private static final Duration LOADS_LAST = Duration.ofSeconds(1);

    /** The key prefixes that the topology depends on. */
    private static final List<String> SOURCES = List.of(
            Key.specPrefix(CoreKinds.CLUSTER),
            Key.specPrefix(CoreKinds.NODE),
            Key.statusPrefix(CoreKinds.NODE),
            Key.specPrefix(VpnKinds.INBOUND),
            Key.statusPrefix(VpnKinds.INBOUND),
            Key.specPrefix(VpnKinds.SPLIT_LIST),
            SplitRouting.DOWNLOADS,
            Key.specPrefix(VpnKinds.ROUTE));

    private final ClusterMetrics metrics;
    private final Clock clock;
    private final String self;
    private final ResourceCache cache = new ResourceCache();
    private volatile @Nullable Kept kept;

    /**
     * The cached snapshot.
     *
     * @param revision the store revision it reflects
     * @param nanos when the loads were read
     */
    private record Kept(RoutingSnapshot snapshot, long revision, long nanos) {}

    /**
     * Creates an empty cache.
     *
     * @param self the id of this master's node
     */
    public RoutingSnapshotCache(ClusterMetrics metrics, Clock clock, String self) {
        this.metrics = metrics;
        this.clock = clock;
        this.self = self;
    }

    /** Returns a snapshot at least as recent as the view. */
    public RoutingSnapshot at(StoreView view) {
        Kept last = kept;
        return last != null && current(last, view) ? last.snapshot() : renew(view);
    }

    private boolean current(Kept last, StoreView view) {
        return last.revision() >= view.revision() && weighed(last);
    }

    private boolean weighed(Kept last) {
        return clock.since(last.nanos()).compareTo(LOADS_LAST) < 0;
    }

    private synchronized RoutingSnapshot renew(StoreView view) {
        Kept last = kept;
        if (last != null && current(last, view)) {
            return last.snapshot();
        }
        Kept next = last == null ? build(view, Set.of()) : follow(last, view);
        kept = next;
        return next.snapshot();
    }

    private Kept follow(Kept last, StoreView view) {
        if (last.revision() < view.revision() && !unchanged(view, last.revision())) {
            return build(view, last.snapshot().busy());
        }
        long revision = Math.max(last.revision(), view.revision());
        return weighed(last)
                ? new Kept(last.snapshot(), revision, last.nanos())
                : weigh(last.snapshot().topology(), revision, last.snapshot().busy());
    }

    private Kept build(StoreView view, Set<String> busy) {
        VpnTopology topology = VpnTopology.of(new Resources(view, cache), self);
        return weigh(topology, view.revision(), busy);
    }

    private Kept weigh(VpnTopology topology, long revision, Set<String> busyBefore) {
        long nanos = clock.nanos();
        Set<String> busy = OverloadDetector.of(topology.pools(), busyBefore, new NodeTrafficAverages(metrics)::of);
        return new Kept(new RoutingSnapshot(topology, busy), revision, nanos);
    }

    private static boolean unchanged(StoreView view, long since) {
        return since <= view.revision()
                && SOURCES.stream().allMatch(prefix -> view.holds(new CommitCondition.PrefixUnchanged(prefix, since)));
    }
}
