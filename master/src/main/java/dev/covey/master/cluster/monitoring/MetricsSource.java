package dev.covey.master.cluster.monitoring;

import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;

/** Adds a product's metrics to what the active master exports. Scrapes may call it from several threads. */
@FunctionalInterface
public interface MetricsSource {
    /** Adds its series. They must not contain the names of VPN users, or secrets. */
    void collect(MetricsPage page, ViewContext views);

    /** Adds the series for the end of a certificate's validity. */
    static void addExpiry(MetricsPage page, String use, String name, Instant end) {
        page.add(
                "covey_certificate_expiry_timestamp_seconds",
                "When a certificate expires.",
                end.getEpochSecond(),
                "use",
                use,
                "name",
                name);
    }

    /** Returns the number of resources of a kind, without decoding them. */
    static int count(StoreView view, Kind kind) {
        return view.keys().list(KeyRange.prefix(Bytes.of(Key.specPrefix(kind)))).size();
    }
}
