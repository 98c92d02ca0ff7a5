package dev.covey.node.master;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.node.context.NodeContext;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.identity.RenewalSchedule;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The certificate from the cluster CA that a master presents on its HTTPS port. The certificate covers the node's names
 * and addresses, and the addresses that lead to any master. It is reissued without a restart when they change. While
 * the wall clock and cluster time differ, the certificate is valid according to both, because either may be correct.
 * {@link #renewIfNeeded} is for one thread.
 */
final class ConsoleCertificate {

    private static final Duration REISSUE_WHILE_APART = Duration.ofDays(1);

    private final NodeContext context;
    private final InstantSource clusterTime;
    private Duration issuedApart = Duration.ZERO;
    private long issuedNanos;
    private final Store store;
    private final ResourceCache cache = new ResourceCache();
    private final ReloadableCredentials shown;
    private Set<String> hosts;

    ConsoleCertificate(NodeContext context, Store store, InstantSource clusterTime) {
        this.clusterTime = clusterTime;
        this.context = context;
        this.store = store;
        this.hosts = hosts();
        this.shown = new ReloadableCredentials(issue());
    }

    /** Returns the served certificate, which is swapped on renewal. */
    ReloadableCredentials shown() {
        return shown;
    }

    /** Reissues the certificate if it is due or its hosts or CA changed; returns true if it did. */
    boolean renewIfNeeded() {
        Set<String> now = hosts();
        boolean due = isDue() || !context.store().issued(shown.current().certificate());
        if (now.equals(hosts) && !due) {
            return false;
        }
        hosts = now;
        shown.swap(issue());
        return true;
    }

    private boolean isDue() {
        if (apart().minus(issuedApart).abs().compareTo(CertificateAuthority.BACK_DATING) > 0) {
            return true;
        }
        return issuedApart.isZero()
                ? RenewalSchedule.due(shown.current().certificate(), context.clock())
                : context.clock().since(issuedNanos).compareTo(REISSUE_WHILE_APART) > 0;
    }

    /** Returns how far cluster time is ahead of the wall clock; zero if that hardly matters. */
    private Duration apart() {
        Duration apart = Duration.between(context.clock().instant(), clusterTime.instant());
        return apart.abs().compareTo(CertificateAuthority.BACK_DATING) > 0 ? apart : Duration.ZERO;
    }

    private TlsCredentials issue() {
        issuedApart = apart();
        issuedNanos = context.clock().nanos();
        Instant wall = context.clock().instant();
        Instant cluster = wall.plus(issuedApart);
        return issuedApart.isNegative()
                ? context.store().server(hosts, cluster, wall)
                : context.store().server(hosts, wall, cluster);
    }

    /** Returns the hosts from the local configuration and the database; clients may use either. */
    private Set<String> hosts() {
        Stream<String> configured =
                hosts(context.node().publicAddress(), context.node().links());
        Resources resources = new Resources(store.view(), cache);
        Stream<String> known = resources.get(CoreKinds.NODE, context.node().nodeId()).stream()
                .map(Resource::spec)
                .flatMap(spec -> hosts(spec.publicAddress(), spec.links()));
        Stream<String> stable = resources.list(CoreKinds.OWN_CLUSTER).stream()
                .flatMap(cluster -> cluster.spec().stableAddress().hosts().stream());
        return Stream.of(configured, known, stable).flatMap(hosts -> hosts).collect(Collectors.toSet());
    }

    private static Stream<String> hosts(String publicAddress, Collection<NodeLink> links) {
        return Stream.concat(Stream.of(publicAddress), links.stream().flatMap(link -> link.hosts().stream()));
    }
}
