package dev.covey.master.cluster.settings;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.exposure.ExposureChange;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.fleet.LinkedClusterCache;
import dev.covey.master.cluster.watch.WatchStreams;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.BrandingSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.model.cluster.access.ResellerVisible;
import dev.covey.model.cluster.access.TokenScope;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** REST endpoints for reading clusters, and for updating and watching this one. */
public final class ClusterEndpoints {

    private static final String TAG = "clusters";
    private static final String USUAL_KINDS = "clusters,nodes,inbounds,routes,operations,metrics";
    private static final QueryParameter KINDS =
            QueryParameter.text("kinds", "Kinds in the plural, separated by commas. Default: " + USUAL_KINDS + ".");

    /** Kinds that only administrators may watch. */
    private static final List<Kind> ACCOUNTS = List.of(CoreKinds.ADMIN, CoreKinds.TOKEN, CoreKinds.AUDIT);

    private final CommandExecutor executor;
    private final KindEndpoints kinds;
    private final ListHandler lists;
    private final List<FirewallSource> sources;
    private final LinkedClusterCache linked;

    /** Creates the endpoints. */
    public ClusterEndpoints(
            CommandExecutor executor,
            KindEndpoints kinds,
            ListHandler lists,
            List<FirewallSource> sources,
            LinkedClusterCache linked) {
        this.executor = executor;
        this.kinds = kinds;
        this.lists = lists;
        this.sources = sources;
        this.linked = linked;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        var clusters = ResourceKind.of(
                        CoreKinds.CLUSTER,
                        ClusterView.class,
                        (resource, spec, views) -> ClusterView.of(resource, spec, views, linked.of(resource.id())))
                .at("/v1/clusters", "{name}/{id}")
                .live();
        return kinds.perRequest(
                clusters,
                call -> {
                    FleetEndpoints.refuseAlias(call);
                    return clusters;
                },
                ApiEndpoint.live(
                        SELF,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns this cluster.", ClusterView.class),
                        this::get),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        SELF,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG, "Updates this cluster.", UpdateOwnClusterRequest.class, ClusterView.class)
                                .conditional(),
                        this::change),
                ApiEndpoint.live(
                        SELF + "/watch",
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(
                                        TokenScope.ALL_KINDS,
                                        "Watches several resource kinds in one stream.",
                                        "text/event-stream")
                                .with(KINDS)
                                .forResellers(),
                        this::watch));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().needOwnCluster());
    }

    private ApiResponse change(ApiCall call) {
        var body = call.body(UpdateOwnClusterRequest.class);
        ChangeCluster change = new ChangeCluster(
                executor.reader().local().needOwnCluster().id(),
                call.ifMatch(),
                body.name(),
                body.profileTitle(),
                body.supportUrl(),
                body.timeZone(),
                body.guestAllowedNetworks(),
                body.operatorAddresses(),
                body.electionTimeoutMillis(),
                body.nodeTimeoutMillis(),
                LabelPatch.ofUpdate(call.request().json(), body.labels()),
                new ExposureChange(
                        body.subscriptionUrls(),
                        body.subscriptionPort(),
                        body.consoleNetworks(),
                        body.trustedProxies(),
                        ExposureChange.addressesOf(call, executor.reader().local()),
                        sources),
                body::applyTo,
                body::applyToBranding,
                body::applyToShop);
        return executor.change(call, change);
    }

    private ApiResponse watch(ApiCall call) {
        String kindNames = KINDS.of(call).orElse(USUAL_KINDS);
        boolean metrics = Arrays.asList(kindNames.split(",")).contains("metrics");
        var watched = WatchStreams.kinds(kindNames);
        if (!call.caller().isAdmin()) {
            watched.removeIf(ACCOUNTS::contains);
        }
        if (call.caller().actor().isReseller()) {
            watched.retainAll(KindCatalog.implementing(ResellerVisible.class));
            metrics = false;
        }
        return lists.watch(call, watched, metrics);
    }

    /**
     * The request to update the own cluster.
     *
     * @param name A new name.
     * @param profileTitle The title that users' apps show.
     * @param supportUrl Where users are sent for help; empty for none.
     * @param defaultLanguage The language for apps and browsers that ask for none that Covey has, such as ru; empty for
     *     English.
     * @param logo The image on the subscription page, as a base64 data URL: PNG, JPEG, WebP or SVG of at most 32 KiB;
     *     empty for none.
     * @param announcement Up to 200 characters that the subscription page and apps such as Happ show; empty for none.
     * @param subscriptionHeaders Extra response headers for users' apps, each as 'Name: value'.
     * @param shopApi The other panel's API that is served below /api, for shops that are written for it.
     * @param expiryReminders How long before a user expires the webhooks are told, each such as 3d or 12h.
     * @param timeZone The time zone of users' dates and resets, such as Europe/Berlin.
     * @param guestAllowedNetworks Private address ranges (CIDR) that every instance can reach.
     * @param operatorAddresses The ranges (CIDR) in which operators may choose floating addresses and ranges of
     *     networks.
     * @param electionTimeoutMillis How long the active master may be unresponsive before the others elect a new one:
     *     500 to 30000.
     * @param nodeTimeoutMillis How long a node may be unresponsive before it is lost: 12000 to 300000. A slow node gets
     *     five times as long.
     * @param singletonLeaseMillis How long a singleton keeps running while its worker reaches no master: 8000 to
     *     300000. It starts elsewhere a few seconds later.
     * @param restartTimeoutMillis How long a node may stay offline after it has announced a restart or a shutdown:
     *     30000 to 3600000.
     * @param shutdownPolicy Whether singletons migrate before their worker reboots or powers off, or wait for it.
     * @param subscriptionUrls The only addresses that users are given, such as https://example.org/path. New
     *     subscription URLs use the first address. Empty for the masters' own address.
     * @param subscriptionPort A port that serves nothing but subscriptions, on masters and on the nodes that a
     *     subscription URL names; 0 for none.
     * @param consoleNetworks The only networks that masters serve the console and the API to; empty for all.
     * @param trustedProxies The networks of proxies whose X-Forwarded-For header names the client.
     * @param labels Labels to set; null removes one.
     */
    public record UpdateOwnClusterRequest(
            Optional<String> name,
            Optional<String> profileTitle,
            Optional<String> supportUrl,
            Optional<String> defaultLanguage,
            Optional<String> logo,
            Optional<String> announcement,
            Optional<List<String>> subscriptionHeaders,
            Optional<ShopSettings.ShopApi> shopApi,
            Optional<List<String>> expiryReminders,
            Optional<String> timeZone,
            Optional<List<String>> guestAllowedNetworks,
            Optional<List<String>> operatorAddresses,
            Optional<Long> electionTimeoutMillis,
            Optional<Long> nodeTimeoutMillis,
            Optional<Long> singletonLeaseMillis,
            Optional<Long> restartTimeoutMillis,
            Optional<FailoverSettings.ShutdownPolicy> shutdownPolicy,
            Optional<List<String>> subscriptionUrls,
            @IntRange(min = 0, max = 65_535) Optional<Integer> subscriptionPort,
            Optional<List<String>> consoleNetworks,
            Optional<List<String>> trustedProxies,
            Map<String, Optional<String>> labels) {

        BrandingSettings applyToBranding(BrandingSettings old) {
            return new BrandingSettings(
                    defaultLanguage.orElse(old.defaultLanguage()),
                    logo.orElse(old.logo()),
                    announcement.orElse(old.announcement()),
                    subscriptionHeaders.orElse(old.subscriptionHeaders()));
        }

        ShopSettings applyToShop(ShopSettings old) {
            return new ShopSettings(shopApi.orElse(old.api()), expiryReminders.orElse(old.reminders()));
        }

        FailoverSettings applyTo(FailoverSettings old) {
            return new FailoverSettings(
                    singletonLeaseMillis.orElse(old.singletonLeaseMillis()),
                    restartTimeoutMillis.orElse(old.restartTimeoutMillis()),
                    shutdownPolicy.orElse(old.shutdownPolicy()));
        }
    }
}
