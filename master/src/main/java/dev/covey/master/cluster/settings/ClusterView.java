package dev.covey.master.cluster.settings;

import dev.covey.master.cluster.addresses.AddressView;
import dev.covey.master.cluster.certificates.acme.AcmeView;
import dev.covey.master.cluster.certificates.acme.PublicOrderHistory;
import dev.covey.master.cluster.deletion.DeletionRecord;
import dev.covey.master.cluster.fleet.LinkOfClusterView;
import dev.covey.master.cluster.fleet.LinkedClusterHealth;
import dev.covey.master.cluster.fleet.LinkedClusterSnapshot;
import dev.covey.master.cluster.notifications.MailView;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BrandingSettings;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.RemoteCluster;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.model.language.MessageCatalog;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * This cluster, a linked cluster or an elastic cluster as the API returns it.
 *
 * @param languages The codes of the languages that the subscription page and notices are available in.
 * @param defaultLanguage The language for apps and browsers that ask for none that Covey has, such as ru; empty for
 *     English.
 * @param logo The image on the subscription page, as a base64 data URL: PNG, JPEG, WebP or SVG of at most 32 KiB; empty
 *     for none.
 * @param announcement Up to 200 characters that the subscription page and apps such as Happ show; empty for none.
 * @param subscriptionHeaders Extra response headers for users' apps, each as 'Name: value'.
 * @param shopApi The other panel's API that is served below /api, for shops that are written for it.
 * @param expiryReminders How long before a user expires the webhooks are told, each such as 3d or 12h.
 * @param timeZone The time zone of users' dates and resets, such as Europe/Berlin.
 * @param guestAllowedNetworks Private address ranges (CIDR) that every instance can reach.
 * @param operatorAddresses The ranges (CIDR) in which operators may choose floating addresses and ranges of networks.
 * @param electionTimeoutMillis How long the active master may be unresponsive before the others elect a new one: 500 to
 *     30000.
 * @param nodeTimeoutMillis How long a node may be unresponsive before it is lost: 12000 to 300000. A slow node gets
 *     five times as long.
 * @param singletonLeaseMillis How long a singleton keeps running while its worker reaches no master: 8000 to 300000. It
 *     starts elsewhere a few seconds later.
 * @param restartTimeoutMillis How long a node may stay offline after it has announced a restart or a shutdown: 30000 to
 *     3600000.
 * @param shutdownPolicy Whether singletons migrate before their worker reboots or powers off, or wait for it.
 * @param subscriptionUrls The only addresses that users are given, such as https://example.org/path. New subscription
 *     URLs use the first address. Empty for the masters' own address.
 * @param subscriptionPort A port that serves nothing but subscriptions, on masters and on the nodes that a subscription
 *     URL names; 0 for none.
 * @param consoleNetworks The only networks that masters serve the console and the API to; empty for all.
 * @param trustedProxies The networks of proxies whose X-Forwarded-For header names the client.
 */
public record ClusterView(
        @FlattenedFields ResourceHeader header,
        boolean self,
        String profileTitle,
        String supportUrl,
        @OmittedIfEmpty Optional<List<String>> languages,
        @OmittedIfEmpty Optional<String> defaultLanguage,
        @OmittedIfEmpty Optional<String> logo,
        @OmittedIfEmpty Optional<String> announcement,
        @OmittedIfEmpty Optional<List<String>> subscriptionHeaders,
        @OmittedIfEmpty Optional<ShopSettings.ShopApi> shopApi,
        @OmittedIfEmpty Optional<List<String>> expiryReminders,
        @OmittedIfEmpty Optional<String> timeZone,
        @OmittedIfEmpty Optional<List<String>> guestAllowedNetworks,
        @OmittedIfEmpty Optional<List<String>> operatorAddresses,
        @OmittedIfEmpty Optional<Long> electionTimeoutMillis,
        @OmittedIfEmpty Optional<Long> nodeTimeoutMillis,
        @OmittedIfEmpty Optional<Long> singletonLeaseMillis,
        @OmittedIfEmpty Optional<Long> restartTimeoutMillis,
        @OmittedIfEmpty Optional<FailoverSettings.ShutdownPolicy> shutdownPolicy,
        @OmittedIfEmpty Optional<List<String>> subscriptionUrls,
        @OmittedIfEmpty Optional<Integer> subscriptionPort,
        @OmittedIfEmpty Optional<List<String>> consoleNetworks,
        @OmittedIfEmpty Optional<List<String>> trustedProxies,
        List<Integer> firewallPorts,
        String caDigest,
        @OmittedIfEmpty Optional<MailView> mail,

        @OmittedIfEmpty Optional<AddressView> address,
        @OmittedIfEmpty Optional<AcmeView> acme,
        ClusterStatus status,
        LinkedClusterSnapshot.Counts counts,
        @OmittedIfEmpty Optional<DatabaseView> database,
        @OmittedIfEmpty Optional<LinkOfClusterView> link,
        @OmittedIfEmpty Optional<DeletionView> deletion,
        @OmittedIfEmpty Optional<Workload> elastic) {
    /** What a product shows about a cluster that is a workload of this one. */
    public interface Workload {}

    /**
     * The deletion of a cluster.
     *
     * @param restoreCommand The shell command that restores the cluster.
     */
    public record DeletionView(@FlattenedFields ClusterTombstone tombstone, String restoreCommand) {}

    /**
     * How full the database is.
     *
     * @param usedBytes Memory that the data takes on each master, estimated and rounded up to whole MiB.
     * @param limitBytes The size at which new data is refused.
     * @param limitedBy The master or witness with the least memory.
     */
    public record DatabaseView(long usedBytes, long limitBytes, String limitedBy) {

        static DatabaseView of(StoreCapacity capacity, StoreView view) {
            long used = Math.ceilDiv(view.costBytes(), 1 << 20) << 20;
            return new DatabaseView(used, capacity.limitBytes() >> 20 << 20, capacity.node());
        }
    }

    private record Summary(ClusterStatus status, LinkedClusterSnapshot.Counts counts) {}

    /**
     * Builds the view of a stored resource.
     *
     * @param health the last poll of a linked cluster
     */
    public static ClusterView of(
            Resource<?, ?> resource, ClusterSpec spec, ViewContext context, Optional<LinkedClusterHealth> health) {
        Summary summary =
                spec.remote().map(remote -> summarize(remote, health)).orElseGet(() -> summarize(resource, context));
        return of(resource, spec, context, health, summary, Optional.empty());
    }

    /** Builds the view of a cluster that is a workload of this one, with the number of its healthy instances. */
    public static ClusterView ofWorkload(
            Resource<?, ?> resource,
            ClusterSpec spec,
            ViewContext context,
            ClusterStatus status,
            int healthy,
            Workload workload) {
        var summary = new Summary(status, new LinkedClusterSnapshot.Counts(0, healthy, 0, 0, 0, 0));
        return of(resource, spec, context, Optional.empty(), summary, Optional.of(workload));
    }

    private static ClusterView of(
            Resource<?, ?> resource,
            ClusterSpec spec,
            ViewContext context,
            Optional<LinkedClusterHealth> health,
            Summary summary,
            Optional<Workload> workload) {
        boolean self = spec instanceof OwnClusterSpec;
        OwnClusterSpec settings = spec instanceof OwnClusterSpec own ? own : OwnClusterSpec.initial("");
        StoreView view = context.resources().view();

        Optional<ClusterTombstone> tombstone =
                self ? DeletionRecord.committed(view) : spec.remote().flatMap(RemoteCluster::tombstone);
        Optional<ExposureSettings> exposure =
                Optional.of(settings.exposureSettings()).filter(_ -> self);
        Optional<BrandingSettings> branding =
                Optional.of(settings.brandingSettings()).filter(_ -> self);
        return new ClusterView(
                ResourceHeader.of(resource, context),
                self,
                settings.profileTitle(),
                settings.supportUrl(),
                branding.map(_ -> MessageCatalog.languages()),
                branding.map(BrandingSettings::defaultLanguage),
                branding.map(BrandingSettings::logo),
                branding.map(BrandingSettings::announcement),
                branding.map(BrandingSettings::subscriptionHeaders),
                Optional.of(settings.shopSettings().api()).filter(_ -> self),
                Optional.of(settings.shopSettings().reminders()).filter(_ -> self),
                Optional.of(settings.zone().getId()).filter(_ -> self),
                Optional.of(settings.guestAllowedNetworks().orElse(List.of())).filter(_ -> self),
                Optional.of(settings.operatorAddresses().orElse(List.of())).filter(_ -> self),
                Optional.of(settings.electionTimeout().toMillis()).filter(_ -> self),
                Optional.of(settings.nodeTimeout().toMillis()).filter(_ -> self),
                Optional.of(settings.failoverSettings().singletonLeaseMillis()).filter(_ -> self),
                Optional.of(settings.failoverSettings().restartTimeoutMillis()).filter(_ -> self),
                Optional.of(settings.failoverSettings().shutdownPolicy()).filter(_ -> self),
                exposure.map(ExposureSettings::subscriptionUrls),
                exposure.map(ExposureSettings::subscriptionPort),
                exposure.map(ExposureSettings::consoleNetworks),
                exposure.map(ExposureSettings::trustedProxies),
                settings.firewallPorts(),
                spec.remote().map(RemoteCluster::caDigest).orElseGet(context::caDigest),
                settings.mail().map(MailView::of),
                settings.address().map(address -> AddressView.of(address, view)),
                settings.acme().map(acme -> AcmeView.of(acme, PublicOrderHistory.of(context.resources()))),
                tombstone
                        .map(deleted -> new ClusterStatus(ClusterStatus.State.ARCHIVED, deleted.summary(), List.of()))
                        .orElse(summary.status()),
                summary.counts(),
                StoreCapacity.of(view).filter(_ -> self).map(capacity -> DatabaseView.of(capacity, view)),
                spec.remote().map(remote -> LinkOfClusterView.of(remote, health)),
                tombstone.map(deleted -> new DeletionView(deleted, deleted.restoreCommand())),
                workload);
    }

    private static Summary summarize(RemoteCluster remote, Optional<LinkedClusterHealth> health) {
        return new Summary(
                LinkOfClusterView.status(remote, health),
                health.flatMap(LinkedClusterHealth::last)
                        .map(LinkedClusterSnapshot::counts)
                        .orElse(LinkedClusterSnapshot.Counts.NONE));
    }

    private static Summary summarize(Resource<?, ?> resource, ViewContext context) {
        Resources resources = context.resources();
        var nodes = resources.list(CoreKinds.NODE);
        ClusterStatus stored = resource.status()
                .map(ClusterStatus.class::cast)
                .orElse(new ClusterStatus(
                        ClusterStatus.State.PROVISIONING, "The cluster was just created.", List.of()));
        return new Summary(
                context.quorum()
                        .correct(
                                stored,
                                id -> resources
                                        .get(CoreKinds.NODE, id)
                                        .map(Resource::name)
                                        .orElse(id)),
                new LinkedClusterSnapshot.Counts(
                        (int) nodes.stream()
                                .filter(node -> node.spec().master())
                                .count(),
                        (int) nodes.stream()
                                .filter(node -> node.spec().worker())
                                .count(),
                        count(resources, VpnKinds.INBOUND),
                        count(resources, VpnKinds.ROUTE),
                        count(resources, VpnKinds.USER),
                        context.onlineUsers().size()));
    }

    private static int count(Resources resources, Kind kind) {
        return resources
                .view()
                .keys()
                .list(KeyRange.prefix(Bytes.of(Key.specPrefix(kind))))
                .size();
    }
}
