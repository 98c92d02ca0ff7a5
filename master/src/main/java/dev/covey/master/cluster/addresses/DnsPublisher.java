package dev.covey.master.cluster.addresses;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.net.DnsName;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Publishes the cluster's addresses to its DNS server. Safe for use by many threads. */
public final class DnsPublisher {

    private final SecretUnsealer unsealer;

    /** Creates a publisher that unseals TSIG keys with {@code unsealer}. */
    public DnsPublisher(SecretUnsealer unsealer) {
        this.unsealer = unsealer;
    }

    /**
     * Returns the executor for {@link DnsPublishEffect}s. Each update is conditional on the fencing record read before
     * leadership was confirmed, so a deposed master's late update is rejected.
     */
    public EffectExecutor effector(Executor threads, Store store) {
        return EffectExecutor.blocking(threads, (effect, scope) -> publish((DnsPublishEffect) effect, scope, store));
    }

    private String publish(DnsPublishEffect effect, EffectScope scope, Store store) throws InterruptedException {
        Optional<Resource<OwnClusterSpec, ClusterStatus>> cluster = new Resources(store.view()).ownCluster();
        Optional<DnsName> settings =
                cluster.flatMap(c -> c.spec().stableAddress().dnsName()).flatMap(now -> now.of(effect.name()));
        if (settings.isEmpty()) {
            return "nobody wants it any more";
        }
        String row = cluster.orElseThrow().key().specRow();
        DnsUpdateClient server = new DnsUpdateClient(
                settings.get(), unsealer.open(row, settings.get().secret()));
        DnsUpdateClient.Found found = server.find();
        scope.confirmNow();
        server.replace(found, effect.addresses(), effect.mark());
        return "told " + settings.get().server();
    }

    /** Throws if the DNS server does not accept the key or does not serve the zone. */
    public void check(DnsName settings, String secret) {
        new DnsUpdateClient(settings, secret).find();
    }
}
