package dev.covey.master.wiring;

import dev.covey.master.cluster.addresses.AddressEndpoints;
import dev.covey.master.cluster.addresses.DnsPublisher;
import dev.covey.master.cluster.administrators.AccountEndpoints;
import dev.covey.master.cluster.administrators.LoginService;
import dev.covey.master.cluster.administrators.OidcEndpoints;
import dev.covey.master.cluster.administrators.OidcLoginEndpoints;
import dev.covey.master.cluster.administrators.SessionEndpoints;
import dev.covey.master.cluster.administrators.TotpCodes;
import dev.covey.master.cluster.administrators.TotpEndpoints;
import dev.covey.master.cluster.backups.BackupEndpoints;
import dev.covey.master.cluster.backups.BackupLister;
import dev.covey.master.cluster.backups.BackupTargetResolver;
import dev.covey.master.cluster.certificates.CertificateEndpoints;
import dev.covey.master.cluster.compromise.CompromisePlanner;
import dev.covey.master.cluster.deletion.ClusterDeletionEndpoints;
import dev.covey.master.cluster.exposure.ConsoleAccess;
import dev.covey.master.cluster.exposure.ConsoleGate;
import dev.covey.master.cluster.files.ConfigEndpoints;
import dev.covey.master.cluster.firewall.FirewallEndpoints;
import dev.covey.master.cluster.firewall.FirewallInspector;
import dev.covey.master.cluster.fleet.DiscoveryEndpoints;
import dev.covey.master.cluster.membership.connectivity.DialBackProber;
import dev.covey.master.cluster.membership.connectivity.MemberProber;
import dev.covey.master.cluster.membership.join.JoinCommandFormatter;
import dev.covey.master.cluster.membership.join.JoinEndpoint;
import dev.covey.master.cluster.membership.join.JoinStringEndpoints;
import dev.covey.master.cluster.membership.join.NodeCredentialIssuer;
import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.cluster.membership.masters.LeadershipTransferHandler;
import dev.covey.master.cluster.membership.masters.MasterEndpoints;
import dev.covey.master.cluster.membership.nodes.LeaveEndpoint;
import dev.covey.master.cluster.membership.nodes.MasterRoleEndpoints;
import dev.covey.master.cluster.membership.nodes.NodeEndpoints;
import dev.covey.master.cluster.monitoring.MasterMetricsExporter;
import dev.covey.master.cluster.monitoring.RequestStatistics;
import dev.covey.master.cluster.notifications.EmailSender;
import dev.covey.master.cluster.notifications.MailEndpoints;
import dev.covey.master.cluster.notifications.SyslogEndpoints;
import dev.covey.master.cluster.notifications.SyslogSender;
import dev.covey.master.cluster.notifications.WebhookEndpoints;
import dev.covey.master.cluster.notifications.WebhookSender;
import dev.covey.master.cluster.operations.ConfirmationEndpoints;
import dev.covey.master.cluster.operations.OperationEndpoints;
import dev.covey.master.cluster.recovery.EpochEndpoint;
import dev.covey.master.cluster.settings.ClusterEndpoints;
import dev.covey.master.cluster.settings.FleetEndpoints;
import dev.covey.master.cluster.status.OverviewEndpoints;
import dev.covey.master.cluster.status.StatusEndpoint;
import dev.covey.master.cluster.status.SystemEndpoints;
import dev.covey.master.cluster.time.TimeEndpoints;
import dev.covey.master.cluster.upgrade.NodeUpgradeClient;
import dev.covey.master.cluster.upgrade.UpgradeEndpoints;
import dev.covey.master.cluster.watch.WatchStreams;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.elastic.clusters.ElasticClusterHandler;
import dev.covey.master.elastic.openstack.StackEffectHandler;
import dev.covey.master.elastic.openstack.StackReconciler;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ApiRouter;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.ConsoleAssetHandler;
import dev.covey.master.platform.api.DocumentationSite;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.OpenApiEndpoint;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.FailedLoginAudit;
import dev.covey.master.platform.auth.PasswordHashingPool;
import dev.covey.master.platform.auth.RequestAuthenticator;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.forwarding.MetricsMirror;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.metrics.TimeSeriesSaver;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.ListenerPolicy;
import dev.covey.master.platform.server.ListenerSet;
import dev.covey.master.vpn.connections.ConnectionLogEndpoints;
import dev.covey.master.vpn.devices.DeviceEndpoints;
import dev.covey.master.vpn.devices.DeviceRegistry;
import dev.covey.master.vpn.history.TrafficCompactor;
import dev.covey.master.vpn.history.TrafficEndpoints;
import dev.covey.master.vpn.history.TrafficHistory;
import dev.covey.master.vpn.imported.ImportedUserWrites;
import dev.covey.master.vpn.imported.LinkUseRecorder;
import dev.covey.master.vpn.imported.PanelKind;
import dev.covey.master.vpn.inbounds.InboundKind;
import dev.covey.master.vpn.listeners.LocalPanels;
import dev.covey.master.vpn.listeners.SubscriptionListener;
import dev.covey.master.vpn.routes.RouteFallbacks;
import dev.covey.master.vpn.routes.RouteKind;
import dev.covey.master.vpn.split.SplitListKind;
import dev.covey.master.vpn.subscription.AccountDetailsLoader;
import dev.covey.master.vpn.subscription.OldLinkListeners;
import dev.covey.master.vpn.subscription.OldLinkTable;
import dev.covey.master.vpn.subscription.SubscriptionEndpoint;
import dev.covey.master.vpn.subscription.SubscriptionRequest;
import dev.covey.master.vpn.subscription.SubscriptionResponse;
import dev.covey.master.vpn.subscription.SubscriptionRoute;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.choice.RoutingSnapshotCache;
import dev.covey.master.vpn.subscription.relay.SubscriptionRelayEndpoints;
import dev.covey.master.vpn.uploads.ImportUploadEndpoints;
import dev.covey.master.vpn.users.PlanKind;
import dev.covey.master.vpn.users.UserKind;
import dev.covey.master.vpn.users.UserLinkEndpoints;
import dev.covey.model.net.HostPort;
import dev.covey.pki.token.BearerTokens;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires up and serves everything on a master's HTTPS port: REST API, streams and console. Thread-safe. */
public final class MasterApi implements AutoCloseable {

    /** Short enough to answer before the client times out. */
    private static final Duration MAIL_TESTED_WITHIN = Duration.ofSeconds(15);

    private static final Duration PORT_CHECK_INTERVAL = Duration.ofSeconds(2);

    private static final Duration HISTORY_INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(MasterApi.class);

    private final Function<ApiRequest, ApiResponse> handler;
    private final EmbeddedHttpServer server;
    private final Optional<EmbeddedHttpServer> local;
    private final SubscriptionListener subscriptionPort;
    private final OldLinkListeners oldLinkPorts;
    private final List<TaskRunner.Cancel> backgroundTasks;

    /** Starts a server whose subscription port has the same certificates as its HTTPS port. */
    public MasterApi(ApiDependencies dependencies, EmbeddedHttpServer.Listen listen, Optional<Path> socket) {
        this(dependencies, listen, _ -> listen, socket);
    }

    /**
     * Starts the server; fails if the address is in use.
     *
     * @param forLinks how the ports that serve only links listen, apart from their numbers, which are settings
     * @param socket a Unix socket that serves the same API, with the same tokens, to this machine
     */
    public MasterApi(
            ApiDependencies dependencies,
            EmbeddedHttpServer.Listen listen,
            Function<OldLinkTable, EmbeddedHttpServer.Listen> forLinks,
            Optional<Path> socket) {
        Wiring wiring = new Wiring(dependencies);
        TaskRunner tasks = dependencies.machine().tasks();
        Clock clock = dependencies.machine().clock();
        var access = new ConsoleAccess(
                wiring.reader::local,
                dependencies.self(),
                dependencies.machine().time());
        var links = new SubscriptionRoute(access::publishedPaths, new OldLinkTable(clock), wiring::subscription);
        ApiRouter router = wiring.router();
        handler = wiring.requests.around(new ConsoleGate(
                access,
                links,
                wiring.reader::local,
                Optional.ofNullable(dependencies.trust().root()),
                router));
        var policy = new ListenerPolicy(access::trustedProxies, access::admits, true);
        server = EmbeddedHttpServer.start(listen.with(listen.port(), policy), handler, clock, tasks);
        var terse = forLinks.apply(links.oldLinks()).with(0, ListenerPolicy.terse(access::trustedProxies));
        var panels = new LocalPanels(
                wiring.reader::local, dependencies.self(), dependencies.trust().seals()::open);
        oldLinkPorts = new OldLinkListeners(panels, links, terse, clock, tasks);
        Function<HostPort, EmbeddedHttpServer> onlyLinks = at -> EmbeddedHttpServer.start(
                terse.with(at.port(), terse.policy()), wiring.requests.around(links::onOwnPort), clock, tasks);
        subscriptionPort = new SubscriptionListener(
                wiring.reader::local, dependencies.self(), listen.host(), new ListenerSet(onlyLinks, clock));
        // The permissions of the socket's directory decide who sees the console there.
        local = socket.flatMap(path -> listenLocally(
                path,
                wiring.requests.around(request -> links.onHttpsPort(request).orElseGet(() -> router.apply(request))),
                dependencies.machine()));
        backgroundTasks = List.of(
                tasks.every(PORT_CHECK_INTERVAL, () -> {
                    oldLinkPorts.reconcile();
                    subscriptionPort.reconcile();
                }),
                wiring.mirror().start(tasks),
                saveHistories(dependencies),
                wiring.linkedClusters.startPolling(tasks, wiring.commands),
                wiring.failedLogins.start(tasks));
    }

    /** Both share a timer, so that an idle master wakes up once for them. */
    private static TaskRunner.Cancel saveHistories(ApiDependencies dependencies) {
        ApiDependencies.State state = dependencies.state();
        var traffic = new TrafficCompactor(state.store());
        var metrics = new TimeSeriesSaver(
                state.store(), state.metrics().series(), dependencies.machine().time());
        return dependencies.machine().tasks().every(HISTORY_INTERVAL, () -> {
            traffic.run();
            metrics.run();
        });
    }

    private static Optional<EmbeddedHttpServer> listenLocally(
            Path socket, Function<ApiRequest, ApiResponse> handler, ApiDependencies.Machine machine) {
        try {
            return Optional.of(EmbeddedHttpServer.start(socket, handler, machine.tasks()));
        } catch (IOException e) {
            LOG.info("Local commands use HTTPS, which is slower: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns all endpoints, as listed in the OpenAPI document. */
    public static List<ApiEndpoint> endpoints(ApiDependencies dependencies) {
        return new Wiring(dependencies).endpoints();
    }

    /** Returns the declared kinds, from which the command line is derived. */
    public static List<ResourceKind<?, ?>> kinds(ApiDependencies dependencies) {
        Wiring wiring = new Wiring(dependencies);
        List<ApiEndpoint> _ = wiring.endpoints();
        return wiring.kinds.declared();
    }

    /** Answers a request that another server has received. Blocks. */
    public ApiResponse answer(ApiRequest request) {
        return handler.apply(request);
    }

    /** The port that it listens on. */
    public int port() {
        return server.port();
    }

    /** Says what an operator must fix on this master. */
    public List<String> warnings() {
        return Stream.concat(subscriptionPort.warnings().stream(), oldLinkPorts.warnings().stream())
                .toList();
    }

    /** Closes the connections of removed nodes; see {@link EmbeddedHttpServer#disconnectNodes}. */
    public void disconnectNodes(Predicate<String> gone) {
        server.disconnectNodes(gone);
    }

    @Override
    public void close() {
        backgroundTasks.forEach(TaskRunner.Cancel::cancel);
        local.ifPresent(EmbeddedHttpServer::close);
        subscriptionPort.close();
        oldLinkPorts.close();
        server.close();
    }

    /** Constructs the endpoints and their shared components. */
    private static final class Wiring {
        private final ApiDependencies dependencies;
        private final StoreReader reader;
        private final LiveState live;
        private final CommandRunner commands;
        private final CommandExecutor executor;
        private final ListHandler lists;
        private final KindEndpoints kinds;
        private final RequestAuthenticator authenticator;
        private final RequestStatistics requests;
        private final JoinCommandFormatter formatter;
        private final ActiveMasterForwarder forwarder;
        private final LinkedClusterWiring linkedClusters;
        private final FailedLoginAudit failedLogins;
        private final SubscriptionService subscriptions;
        private final DeviceRegistry devices;

        Wiring(ApiDependencies dependencies) {
            this.dependencies = dependencies;
            ApiDependencies.Machine machine = dependencies.machine();
            ApiDependencies.State state = dependencies.state();
            ResourceCache cache = state.cache();
            this.reader = new StoreReader(state.store(), cache, machine.clock());
            this.linkedClusters = new LinkedClusterWiring(dependencies, reader);
            this.live = new LiveState(
                    state.metrics(),
                    state.quorum(),
                    state.store().leadership(),
                    new ResourceViews(linkedClusters.cache()),
                    () -> X509Fingerprint.of(
                            dependencies.trust().authorities().get().current()),
                    machine.time());
            this.commands = new CommandRunner(
                    state.store(), machine.time(), machine.ids(), cache, WorkloadWiring.dataLossRules());
            this.executor = new CommandExecutor(reader, live, commands);
            this.authenticator = new RequestAuthenticator(
                    machine.time(), dependencies.trust().root());
            this.lists = new ListHandler(
                    executor, new WatchStreams(state.store(), reader, live, linkedClusters.cache(), machine.clock()));
            this.kinds = new KindEndpoints(executor, lists, commands, machine.clock());
            this.failedLogins = new FailedLoginAudit(state.store(), machine.time(), machine.ids());
            this.requests = new RequestStatistics(machine.clock());
            this.forwarder = dependencies.outside().forwarder().apply(reader);
            this.formatter = new JoinCommandFormatter(
                    dependencies.trust().authorities(), dependencies.trust().serverPin(), dependencies.self());
            this.devices = new DeviceRegistry(executor, forwarder, machine.tasks(), machine.time(), machine.ids());

            this.subscriptions = new SubscriptionService(
                    state.store()::view,
                    dependencies.trust().seals()::open,
                    machine.time(),
                    new RoutingSnapshotCache(live.metrics(), machine.clock(), dependencies.self()),
                    new AccountDetailsLoader(devices::register, history()));
        }

        /** Only an up-to-date master may say that a link does not exist. */
        SubscriptionResponse subscription(SubscriptionRequest request) {
            SubscriptionResponse answer =
                    reader.confirmingDenial(() -> subscriptions.answer(request), response -> response.status() == 404);
            requests.countSubscription(answer.status());
            return answer;
        }

        /** Each has its own limit of readers, so that users' pages cannot keep administrators out. */
        private TrafficHistory history() {
            return new TrafficHistory(
                    dependencies.state().store(), dependencies.machine().time());
        }

        MetricsMirror mirror() {
            return new MetricsMirror(
                    forwarder,
                    live.leadership(),
                    live.metrics(),
                    dependencies.machine().ids());
        }

        ApiRouter router() {
            ApiRouter.Delegates delegates = new ApiRouter.Delegates(
                    live.leadership(),
                    forwarder,
                    linkedClusters.forwarder(),
                    new ConsoleAssetHandler("/console/"),
                    new DocumentationSite(dependencies.machine().documentation()));
            return new ApiRouter(
                    endpoints(),
                    authenticator,
                    reader,
                    delegates,
                    dependencies.machine().ids());
        }

        List<ApiEndpoint> endpoints() {
            List<ApiEndpoint> all = new ArrayList<>();
            all.addAll(new ClusterEndpoints(executor, kinds, lists).endpoints());
            StackEffectHandler clouds = new StackEffectHandler(
                    new StackReconciler(dependencies.machine().clock()),
                    dependencies.trust().seals()::open);
            ElasticClusterHandler elastic = new ElasticClusterHandler(
                    executor,
                    kinds,
                    dependencies.trust().seals(),
                    clouds,
                    dependencies.machine().ids());
            all.addAll(new FleetEndpoints(
                            executor,
                            linkedClusters.linking(executor),
                            linkedClusters.forwarder(),
                            connecting(),
                            elastic)
                    .endpoints());
            all.addAll(new DiscoveryEndpoints(
                            executor, authenticator, dependencies.trust().authorities())
                    .endpoints());
            all.addAll(mail().endpoints());
            all.addAll(time().endpoints());
            all.addAll(webhook().endpoints());
            all.addAll(address().endpoints());
            all.addAll(firewall().endpoints());
            all.addAll(fleet());
            all.addAll(vpn());
            var deletion = new ClusterDeletionEndpoints(
                    executor,
                    dependencies.trust().seals(),
                    dependencies.machine().ids());
            all.addAll(configFiles(deletion).endpoints());
            var guests = new GuestApiWiring(dependencies, reader, executor, kinds);
            all.addAll(guests.instances(clouds));
            all.addAll(guests.guests());
            all.addAll(accounts());
            all.addAll(new SystemEndpoints(
                            reader,
                            live,
                            new MasterMetricsExporter(reader, live, linkedClusters.cache(), requests),
                            dependencies.outside().packages(),
                            () -> formatter.here(reader.local()))
                    .endpoints());
            all.addAll(new EpochEndpoint(dependencies.self(), reader, live).endpoints());
            all.addAll(deletion.endpoints());
            all.add(OpenApiEndpoint.create());
            return all.stream().map(deletion::guard).toList();
        }

        private SshConnectHandler connecting() {
            return new SshConnectHandler(
                    executor,
                    dependencies.outside().provisioner(),
                    dependencies.machine().ids());
        }

        private TimeEndpoints time() {
            return new TimeEndpoints(
                    executor,
                    commands,
                    dependencies.machine().clusterTime(),
                    dependencies.machine().ids());
        }

        private MailEndpoints mail() {
            ApiDependencies.Machine machine = dependencies.machine();
            StoreSealer seals = dependencies.trust().seals();
            EmailSender sender = new EmailSender(seals::open, machine.tasks(), MAIL_TESTED_WITHIN);
            return new MailEndpoints(executor, seals, sender, machine.time());
        }

        private ConfigEndpoints configFiles(ClusterDeletionEndpoints deletion) {
            return new ConfigEndpoints(
                    executor,
                    dependencies.trust().seals(),
                    dependencies.machine().ids(),
                    dependencies.machine().clock(),
                    deletion::requireWritable);
        }

        private WebhookEndpoints webhook() {
            StoreSealer seals = dependencies.trust().seals();
            WebhookSender webhookSender =
                    new WebhookSender(seals::open, dependencies.machine().clock());
            return new WebhookEndpoints(
                    executor, seals, webhookSender, dependencies.machine().time());
        }

        private FirewallEndpoints firewall() {
            ApiDependencies.Machine machine = dependencies.machine();
            var inspector = new FirewallInspector(dependencies.outside().broker(), machine.tasks(), machine.clock());
            return new FirewallEndpoints(
                    executor, inspector, dependencies.self(), machine.clock(), machine.time(), machine.ids());
        }

        private AddressEndpoints address() {
            StoreSealer seals = dependencies.trust().seals();
            return new AddressEndpoints(
                    executor,
                    seals,
                    dependencies.outside().host(),
                    new DnsPublisher(seals::open),
                    dependencies.outside().dnsPorts());
        }

        private List<ApiEndpoint> fleet() {
            ApiDependencies.Machine machine = dependencies.machine();
            ApiDependencies.External external = dependencies.outside();
            NodeCredentialIssuer issuer = new NodeCredentialIssuer(
                    dependencies.trust().keys(),
                    dependencies.trust().authorities(),
                    dependencies.trust().masters(),
                    machine.time(),
                    machine.ids());
            LeadershipTransferHandler transfer = new LeadershipTransferHandler(
                    executor, live.quorum(), dependencies.trust().seals(), machine.ids());
            List<ApiEndpoint> all = new ArrayList<>();
            NodeWorkloads workloads = WorkloadWiring.workloads(live.metrics());
            all.addAll(new NodeEndpoints(executor, kinds, connecting(), transfer, new CompromisePlanner(), workloads)
                    .endpoints());
            all.addAll(new LeaveEndpoint(executor, transfer).endpoints());
            MasterEndpoints masters = new MasterEndpoints(executor, machine.time());
            all.addAll(masters.endpoints());
            all.addAll(new StatusEndpoint(
                            executor,
                            masters,
                            new MemberProber(
                                    machine.tasks(),
                                    machine.clock(),
                                    dependencies.outside().routes()),
                            machine.clock())
                    .endpoints());
            all.addAll(new MasterRoleEndpoints(executor, live.quorum()).endpoints());
            all.addAll(new JoinStringEndpoints(executor, kinds, formatter).endpoints());
            DialBackProber dialBack = new DialBackProber(machine.tasks(), machine.ids(), machine.clock());
            all.addAll(new JoinEndpoint(executor, issuer, dialBack, machine.time(), machine.ids()).endpoints());
            all.addAll(new OperationEndpoints(executor, kinds, lists, external.provisioner()).endpoints());
            all.addAll(new ConfirmationEndpoints(executor, dependencies.trust().seals()).endpoints());
            BackupLister files = new BackupLister(
                    new BackupTargetResolver(machine.clock()),
                    dependencies.trust().seals());
            all.addAll(new BackupEndpoints(executor, files, dependencies.trust().seals(), machine.ids()).endpoints());
            all.addAll(new CertificateEndpoints(
                            executor,
                            dependencies.trust().seals(),
                            dependencies.trust().authorities(),
                            machine.time(),
                            machine.ids())
                    .endpoints());
            all.addAll(new OverviewEndpoints(executor, dependencies.archive()).endpoints());
            all.addAll(new UpgradeEndpoints(
                            executor,
                            new NodeUpgradeClient(external.broker()),
                            external.packages().releases(),
                            machine.ids(),
                            workloads)
                    .endpoints());
            return all;
        }

        private List<ApiEndpoint> vpn() {
            ApiDependencies.Trust trust = dependencies.trust();
            List<ApiEndpoint> all = new ArrayList<>();
            all.addAll(kinds.of(
                    new InboundKind(trust.seals(), dependencies.outside().probe()).declare()));
            all.addAll(kinds.of(SplitListKind.declare()));
            all.addAll(
                    kinds.of(new RouteFallbacks(InboundKind.withoutProbe(trust.seals())).addTo(RouteKind.declare())));
            all.addAll(kinds.of(PlanKind.declare()));
            all.addAll(new ConnectionLogEndpoints(
                            executor,
                            dependencies.outside().broker(),
                            dependencies.machine().time())
                    .endpoints());

            all.addAll(kinds.of(ImportedUserWrites.addTo(UserKind.declare(trust.seals()), trust.seals())));
            all.addAll(kinds.of(new PanelKind(trust.seals()).declare()));

            all.addAll(new UserLinkEndpoints(
                            executor, subscriptions, dependencies.machine().time())
                    .endpoints());
            all.addAll(new TrafficEndpoints(executor, history()).endpoints());
            all.addAll(new DeviceEndpoints(executor).endpoints());
            all.add(devices.endpoint());
            all.addAll(new SubscriptionEndpoint(subscriptions).endpoints());
            ApiDependencies.Machine machine = dependencies.machine();
            var linkUses = new LinkUseRecorder(executor, forwarder, machine.tasks(), machine.ids());
            subscriptions.onOldLink(linkUses::used);
            all.add(linkUses.endpoint());
            var relay = new SubscriptionRelayEndpoints(reader, subscriptions);
            all.addAll(relay.endpoints());
            all.addAll(
                    new ImportUploadEndpoints(executor, dependencies.outside().importer()).endpoints());
            return all;
        }

        private List<ApiEndpoint> accounts() {
            ApiDependencies.Machine machine = dependencies.machine();
            TotpCodes codes = new TotpCodes(dependencies.trust().seals(), machine.time());
            LoginService logins = new LoginService(
                    reader,
                    dependencies.trust().passwords(),
                    codes,
                    machine.clock(),
                    new PasswordHashingPool(machine.tasks()::executeHeavy),
                    failedLogins,
                    dependencies.outside().loggedIn());
            List<ApiEndpoint> all = new ArrayList<>();
            var sessions = new SessionEndpoints(executor, logins, new BearerTokens(machine.ids()::secret));
            StoreSealer seals = dependencies.trust().seals();
            all.addAll(sessions.endpoints());
            all.addAll(new OidcLoginEndpoints(executor, sessions, seals, failedLogins, machine.clock(), machine.ids())
                    .endpoints());
            all.addAll(new OidcEndpoints(executor, seals).endpoints());
            all.addAll(new TotpEndpoints(executor, logins, codes, machine.ids()).endpoints());
            all.addAll(new AccountEndpoints(executor, kinds, lists, logins, machine.ids()).endpoints());
            all.addAll(new SyslogEndpoints(executor, new SyslogSender(machine.tasks()), machine.time()).endpoints());
            return all;
        }
    }
}
