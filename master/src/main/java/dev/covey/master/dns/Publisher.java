package dev.covey.master.dns;

import dev.covey.master.dispatch.Opener;
import dev.covey.model.ClusterStatus;
import dev.covey.model.DnsName;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Resource;
import dev.covey.runtime.control.Effector;
import dev.covey.runtime.control.Scope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Tells the cluster's DNS server what the cluster's name leads to. Safe for use by many threads.
 */
public final class Publisher {

    private final Opener opener;

    /** Opens the keys of servers that way. */
    public Publisher(Opener opener) {
        this.opener = opener;
    }

    /**
     * Carries out {@link PublishEffect}s. An update holds only if the server has the mark that was
     * read before the leadership was confirmed: what a deposed master sends late is refused there.
     */
    public Effector effector(Executor threads, Store store) {
        return Effector.blocking(
                threads, (effect, scope) -> publish((PublishEffect) effect, scope, store));
    }

    private String publish(PublishEffect effect, Scope scope, Store store)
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

    /** Refuses settings with which the server would refuse an update, as far as it says so. */
    public void check(DnsName settings, String secret) {
        new Nameserver(settings, secret).find();
    }
}
