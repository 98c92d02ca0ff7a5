package dev.covey.master.dns;

import dev.covey.master.dispatch.Opener;
import dev.covey.model.ClusterStatus;
import dev.covey.model.DnsName;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Resource;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Publishes the cluster's addresses to its DNS server. Safe for use by many threads. */
public final class Publisher {

    private final Opener opener;

    /** Creates a publisher that unseals TSIG keys with {@code opener}. */
    public Publisher(Opener opener) {
        this.opener = opener;
    }

    /**
     * Returns the executor for {@link PublishEffect}s. Each update is conditional on the fencing
     * record read before leadership was confirmed, so a deposed master's late update is rejected.
     */
    public EffectExecutor effector(Executor threads, Store store) {
        return EffectExecutor.blocking(
                threads, (effect, scope) -> publish((PublishEffect) effect, scope, store));
    }

    private String publish(PublishEffect effect, EffectScope scope, Store store)
            throws InterruptedException {
        Optional<Resource<OwnClusterSpec, ClusterStatus>> cluster =
                new Resources(store.view()).ownCluster();
        Optional<DnsName> settings =
                cluster.flatMap(c -> c.spec().stableAddress().dnsName())
                        .flatMap(now -> now.of(effect.name()));
        if (settings.isEmpty()) {
            return "nobody wants it any more";
        }
        String row = cluster.orElseThrow().key().specRow();
        Nameserver server =
                new Nameserver(settings.get(), opener.open(row, settings.get().secret()));
        Nameserver.Found found = server.find();
        scope.confirmNow();
        server.replace(found, effect.addresses(), effect.mark());
        return "told " + settings.get().server();
    }

    /** Throws if the DNS server does not accept the key or does not serve the zone. */
    public void check(DnsName settings, String secret) {
        new Nameserver(settings, secret).find();
    }
}
