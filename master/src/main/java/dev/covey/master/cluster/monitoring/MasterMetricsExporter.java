package dev.covey.master.cluster.monitoring;

import dev.covey.master.cluster.fleet.LinkedClusterCache;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.runtime.store.StoreView;
import java.util.List;

/**
 * Exports a master's metrics in Prometheus format. Only the active master adds the cluster-wide metrics, so that each
 * metric has one source. The metrics contain no VPN users' names and no secrets. Needs no quorum. Thread-safe.
 */
public final class MasterMetricsExporter {
    private final StoreReader reader;
    private final LiveState live;
    private final LinkedClusterCache linked;
    private final RequestStatistics requests;
    private final List<MetricsSource> products;

    /** Creates an exporter, which does nothing between scrapes. */
    public MasterMetricsExporter(
            StoreReader reader,
            LiveState live,
            LinkedClusterCache linked,
            RequestStatistics requests,
            List<MetricsSource> products) {
        this.reader = reader;
        this.live = live;
        this.linked = linked;
        this.requests = requests;
        this.products = products;
    }

    /** Returns the metrics in the text format. */
    public byte[] scrape() {
        MetricsPage page = new MetricsPage();
        ViewContext views = new ViewContext(reader.local(), live);
        boolean active = live.leadership().leadershipState().isActive();
        page.flag("covey_master_active", "Whether this is the active master.", active);
        database(page, views);
        requests.addTo(page);
        if (active) {
            new ClusterCollector(page, views, linked).collect();
            new NodeCollector(page, views).collect();
            products.forEach(product -> product.collect(page, views));
        }
        return page.render();
    }

    private static void database(MetricsPage page, ViewContext views) {
        StoreView view = views.resources().view();
        page.flag(
                "covey_master_has_quorum",
                "Whether this master knows a leader and a majority.",
                views.quorum().ok());
        page.add(
                "covey_store_term",
                "Raft term, which grows with each election.",
                views.quorum().view().term());
        page.add("covey_store_revision", "Latest revision that this master has applied.", view.revision());
        page.add("covey_store_used_bytes", "Estimated memory that the data takes on each master.", view.costBytes());
        StoreCapacity.of(view)
                .ifPresent(capacity -> page.add(
                        "covey_store_limit_bytes", "Size at which new data is refused.", capacity.limitBytes()));
    }
}
