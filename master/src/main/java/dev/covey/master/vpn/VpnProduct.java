package dev.covey.master.vpn;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.cluster.ApiDependencies;
import dev.covey.master.cluster.DispatchBuilder;
import dev.covey.master.cluster.JobDependencies;
import dev.covey.master.cluster.Product;
import dev.covey.master.cluster.TermBuilder;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.monitoring.MetricsSource;
import dev.covey.master.cluster.notifications.ShopMessages;
import dev.covey.master.cluster.watch.WatchRule;
import dev.covey.master.cluster.workloads.ProductWorkloads;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.kinds.BulkJob;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.master.vpn.addresses.AddressUsers;
import dev.covey.master.vpn.addresses.EndedAddresses;
import dev.covey.master.vpn.addresses.FetchRecorder;
import dev.covey.master.vpn.addresses.UserRefusals;
import dev.covey.master.vpn.assignments.UsageBarrier;
import dev.covey.master.vpn.assignments.UserAssigner;
import dev.covey.master.vpn.assignments.UserCatalog;
import dev.covey.master.vpn.connections.ConnectionLogEndpoints;
import dev.covey.master.vpn.devices.AddressArbiter;
import dev.covey.master.vpn.devices.DeviceEndpoints;
import dev.covey.master.vpn.devices.DeviceRegistry;
import dev.covey.master.vpn.exits.EndedExits;
import dev.covey.master.vpn.exits.ExitAssignments;
import dev.covey.master.vpn.exits.ExitHealthRule;
import dev.covey.master.vpn.exits.ExitKind;
import dev.covey.master.vpn.exits.ExitStatusController;
import dev.covey.master.vpn.history.TrafficCompactor;
import dev.covey.master.vpn.history.TrafficEndpoints;
import dev.covey.master.vpn.history.TrafficHistory;
import dev.covey.master.vpn.imported.BackgroundWriter;
import dev.covey.master.vpn.imported.CachedEntries;
import dev.covey.master.vpn.imported.ImportedUserWrites;
import dev.covey.master.vpn.imported.LinkUseRecorder;
import dev.covey.master.vpn.imported.PanelKind;
import dev.covey.master.vpn.inbounds.ChainRefresher;
import dev.covey.master.vpn.inbounds.InboundAssignments;
import dev.covey.master.vpn.inbounds.InboundCertificateJob;
import dev.covey.master.vpn.inbounds.InboundCertificateOrders;
import dev.covey.master.vpn.inbounds.InboundHealthRule;
import dev.covey.master.vpn.inbounds.InboundKind;
import dev.covey.master.vpn.inbounds.InboundStatusController;
import dev.covey.master.vpn.inbounds.NodeQuotaHealthRule;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.master.vpn.limits.NodeQuotaController;
import dev.covey.master.vpn.limits.ResellerQuotaController;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.limits.UserLimitController;
import dev.covey.master.vpn.listeners.SubscriptionAssigner;
import dev.covey.master.vpn.probes.ProbeCoordinator;
import dev.covey.master.vpn.routes.RouteFallbacks;
import dev.covey.master.vpn.routes.RouteKind;
import dev.covey.master.vpn.routes.RoutesController;
import dev.covey.master.vpn.routes.TopologyEndpoint;
import dev.covey.master.vpn.shops.ShopCalls;
import dev.covey.master.vpn.shops.ShopGateway;
import dev.covey.master.vpn.shops.ShopWebhooks;
import dev.covey.master.vpn.split.SplitListController;
import dev.covey.master.vpn.split.SplitListDownload;
import dev.covey.master.vpn.split.SplitListHealthRule;
import dev.covey.master.vpn.split.SplitListKind;
import dev.covey.master.vpn.subscription.AccountDetailsLoader;
import dev.covey.master.vpn.subscription.ImportedUrlTable;
import dev.covey.master.vpn.subscription.SubscriptionEndpoint;
import dev.covey.master.vpn.subscription.SubscriptionResponse;
import dev.covey.master.vpn.subscription.SubscriptionRoute;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.choice.RoutingSnapshotCache;
import dev.covey.master.vpn.subscription.relay.SubscriptionRelayEndpoints;
import dev.covey.master.vpn.uploads.ImportUploadEndpoints;
import dev.covey.master.vpn.uploads.ImportUploads;
import dev.covey.master.vpn.users.PlanKind;
import dev.covey.master.vpn.users.UserKind;
import dev.covey.master.vpn.users.UserLinkEndpoints;
import dev.covey.master.vpn.users.UserLists;
import dev.covey.master.vpn.users.UserRestorer;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.task.TaskRunner;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The VPN as a master runs it: users, the inbounds that they connect to, and the subscriptions that their apps fetch.
 * Read this class first. {@link VpnKinds} declares the records, and {@code node.agent.VpnComponent} is the worker's
 * side.
 *
 * @param probe checks the masquerade site of an inbound
 * @param importer takes the files of other panels that the console uploads
 * @param usage connects the API with the counting of traffic
 */
public record VpnProduct(SiteProbe probe, Optional<ImportUploads> importer, UsageBarrier usage) implements Product {

    /** Creates the product for one master. */
    public VpnProduct(SiteProbe probe, Optional<ImportUploads> importer) {
        this(probe, importer, new UsageBarrier());
    }

    @Override
    public Stream<HealthRule> healthRules() {
        return Stream.concat(
                Stream.of(
                        NodeQuotaHealthRule.RULE,
                        InboundHealthRule.INBOUNDS,
                        InboundHealthRule.ROUTES,
                        ExitHealthRule.RULE,
                        SplitListHealthRule.RULE),
                HealthRule.cannotFail(VpnKinds.USER, VpnKinds.PLAN, VpnKinds.PANEL));
    }

    @Override
    public void addTo(ApiBuilder api) {
        StoreSealer seals = api.seals();
        api.add(new InboundKind(seals, probe).declare());
        api.add(SplitListKind.declare());
        api.add(new RouteFallbacks(InboundKind.withoutProbe(seals), probe).addTo(RouteKind.declare()));
        api.add(new ExitKind(seals).declare());
        var lists = new UserLists(api.executor(), api.lists());
        api.add(PlanKind.declare(lists));
        var users = users(seals);
        api.add(users, lists.counts());
        api.index(VpnKinds.USER);
        api.add(new PanelKind(seals).declare());
        api.trash().add(new UserRestorer());

        CommandExecutor executor = api.executor();
        api.add(new TopologyEndpoint(executor).endpoint());
        api.add(new ConnectionLogEndpoints(
                        executor, api.broker(), api.dependencies().machine().time())
                .endpoints());
        api.add(new TrafficEndpoints(executor, history(api)).endpoints());
        api.everyMinute(new TrafficCompactor(api.dependencies().state().store()));
        api.add(new DeviceEndpoints(executor).endpoints());
        api.add(new ImportUploadEndpoints(executor, importer).endpoints());
        addSubscriptions(api, users, lists);
    }

    private ResourceKind<UserSpec, UserStatus> users(StoreSealer seals) {
        return ImportedUserWrites.addTo(UserKind.declare(seals).before("reset", usage::await), seals);
    }

    private static void addSubscriptions(ApiBuilder api, ResourceKind<UserSpec, UserStatus> users, UserLists lists) {
        ApiDependencies.Machine machine = api.dependencies().machine();
        ApiDependencies.State state = api.dependencies().state();
        var devices = new DeviceRegistry(api.executor(), api.forwarder(), machine.tasks(), machine.time(), api.ids());
        var subscriptions = new SubscriptionService(
                state.store()::view,
                state.cache(),
                api.seals()::open,
                machine.time(),
                new RoutingSnapshotCache(
                        state.metrics(), machine.clock(), api.dependencies().self()),
                new AccountDetailsLoader(devices::register, history(api)));
        var writer = new BackgroundWriter(api.executor(), api.forwarder(), machine.tasks(), api.ids());
        var linkUses = new LinkUseRecorder(api.executor(), writer);
        var fetches =
                new FetchRecorder(api.executor(), writer, api.dependencies().self());
        subscriptions.onFetch((user, client, profile) -> client.address()
                .ifPresent(address ->
                        fetches.fetched(user, address, client.page(), client.app(), client.refusal(profile))));
        subscriptions.onImportedUrl(linkUses::used);
        api.add(new UserLinkEndpoints(api.executor(), subscriptions, fetches, machine.time()).endpoints());
        api.add(List.of(
                devices.endpoint(), linkUses.endpoint(), fetches.endpoint(), AddressUsers.endpoint(api.executor())));
        api.add(new ShopGateway(new ShopCalls(api.executor(), users, lists, subscriptions, fetches)));
        api.add(new SubscriptionEndpoint(subscriptions).endpoints());
        api.add(new SubscriptionRelayEndpoints(api.reader(), subscriptions).endpoints());

        var route =
                new SubscriptionRoute(api.access()::publishedPaths, new ImportedUrlTable(machine.clock()), request -> {
                    // Only an up-to-date master may say that a subscription does not exist.
                    SubscriptionResponse answer = api.reader()
                            .confirmingDenial(
                                    () -> subscriptions.answer(request), response -> response.status() == 404);
                    api.requests().countSubscription(answer.status());
                    return answer;
                });
        api.addPublicPages(route::onHttpsPort);
        api.addService(listen -> new SubscriptionPorts(api, route, listen));
    }

    /** Each has its own limit of readers, so that users' pages cannot keep administrators out. */
    private static TrafficHistory history(ApiBuilder api) {
        return new TrafficHistory(
                api.dependencies().state().store(), api.dependencies().machine().time());
    }

    @Override
    public void addTo(TermBuilder term) {
        term.add(
                new InboundStatusController(),
                new RoutesController(),
                new ExitStatusController(),
                new OperationScheduler(new InboundCertificateOrders()),
                new SplitListController());
        term.add(new NodeQuotaController(term.context().metrics()));
        term.addLast(new UserLimitController(), new ResellerQuotaController());
        term.handle(
                SplitListDownload.class,
                SplitListDownload.executor(term.context().threads()));
    }

    @Override
    public void addTo(DispatchBuilder dispatch) {
        UserCatalog users = new UserCatalog(dispatch.unsealer());
        dispatch.share(users);
        dispatch.add((context, addresses) -> {
            addresses.add(new VpnPorts());
            addresses.addDependent(VpnKinds.INBOUND);
            return List.of(
                    new UserAssigner(context, users, usage),
                    new InboundAssignments(dispatch.unsealer(), addresses::current),
                    new ChainRefresher(context),
                    new ExitAssignments(context),
                    new ProbeCoordinator(context),
                    new AddressArbiter(
                            context.now(),
                            (user, node) ->
                                    users.addressLimit(user, context.catalog().node(node)),
                            user -> users.idOf(user)
                                    .flatMap(id -> UserRefusals.record(
                                            context.resources().view(),
                                            id,
                                            UserRefusals.RefusalReason.ADDRESS_LIMIT,
                                            context.dependencies().time().now()))
                                    .ifPresent(context.reports()::write)),
                    new SubscriptionAssigner(context));
        });
    }

    @Override
    public List<OperationJob> jobs(JobDependencies jobs) {
        return List.of(
                new InboundCertificateJob(jobs.steps(), jobs.seals(), jobs.clock()),
                new BulkJob(users(jobs.seals()), jobs.steps(), jobs.seals(), jobs.clock(), TaskRunner::pause));
    }

    @Override
    public Optional<ProductWorkloads> workloads(ClusterMetrics metrics) {
        return Optional.of(new VpnWorkloads(metrics));
    }

    @Override
    public List<DataLossRule> dataLossRules() {
        return Stream.concat(Stream.of(CachedEntries.RULE, EndedExits.RULE), EndedAddresses.RULES.stream())
                .toList();
    }

    @Override
    public List<String> rowsLeftInTrash() {
        return List.of(UsageCounter.PREFIX);
    }

    @Override
    public Optional<FirewallSource> firewall() {
        return Optional.of(new VpnPorts());
    }

    @Override
    public Optional<MetricsSource> metrics() {
        var users = new UserStateCounts();
        return Optional.of((page, views) -> new VpnCollector(page, views, users).collect());
    }

    @Override
    public Optional<WatchRule> watchRule() {
        return Optional.of(new VpnWatchRule());
    }

    @Override
    public Optional<ShopMessages> shopMessages() {
        return Optional.of(new ShopWebhooks());
    }

    @Override
    public void beginEpoch(TransactionBuilder builder) {
        UserKind.skipUserNumbers(builder);
    }
}
