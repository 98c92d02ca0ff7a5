package dev.covey.node.agent;

import dev.covey.agent.cluster.firewall.FirewallReconciler;
import dev.covey.agent.elastic.balancer.LoadBalancerReconciler;
import dev.covey.agent.elastic.balancer.floating.FloatingAddressDriver;
import dev.covey.agent.elastic.balancer.haproxy.HaproxyDriver;
import dev.covey.agent.guests.instances.NodeRequestHandler;
import dev.covey.agent.guests.instances.NodeTask;
import dev.covey.agent.guests.network.BridgeNames;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.network.MemberPortGuard;
import dev.covey.agent.guests.network.NetworkGuard;
import dev.covey.agent.guests.network.NetworkReconciler;
import dev.covey.agent.guests.network.ServiceReconciler;
import dev.covey.agent.guests.network.wireguard.WireGuardDriver;
import dev.covey.agent.guests.watchdog.ProcessWatchdog;
import dev.covey.agent.guests.watchdog.SingletonLeases;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateLog;
import dev.covey.agent.platform.health.HostMonitor;
import dev.covey.agent.platform.host.BootClock;
import dev.covey.agent.platform.host.HostMetrics;
import dev.covey.agent.platform.host.HostMetricsReader;
import dev.covey.agent.platform.host.HostNetworks;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.agent.platform.session.MasterConnector;
import dev.covey.agent.platform.session.MasterSessionHandler;
import dev.covey.agent.platform.session.NodeRequestListener;
import dev.covey.agent.platform.session.PlannedDeparture;
import dev.covey.agent.platform.session.SessionStorage;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.agent.platform.usage.HostUsageMonitor;
import dev.covey.agent.vpn.VpnReconciler;
import dev.covey.agent.vpn.driver.AddressLimiter;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.log.DestinationResolver;
import dev.covey.agent.vpn.meter.HeartbeatMetrics;
import dev.covey.agent.vpn.meter.TrafficMeter;
import dev.covey.agent.vpn.meter.UsageJournal;
import dev.covey.master.vpn.listeners.SubscriptionAssigner;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.context.CloseStack;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.health.HealthServer;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.https.AcmeChallengeListener;
import dev.covey.node.process.NodeRoleManager;
import dev.covey.node.program.BuildVersion;
import dev.covey.node.upgrade.UpgradeOrderHandler;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.EtcdStore;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.SubscriptionsItem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Wires up and runs a node's agent: the session with the active master and the workload reconcilers. */
public final class AgentComponent implements AutoCloseable {

    private final NodeContext context;
    private final MasterConnector connector;
    private final HeartbeatMetrics metrics = new HeartbeatMetrics();
    private final StatusReporter report = new StatusReporter();
    private final DesiredState desired = new DesiredState();
    private final HostState machine;
    private final VpnDriver driver;
    private final SingletonLeases leases;
    private final GuestComponent guests;
    private final HaproxyDriver proxy;
    private final WireGuardDriver tunnels;
    private final FirewallReconciler firewall;
    private final CloseStack stack = new CloseStack();
    private VpnDriver.StopMode coreOnClose = VpnDriver.StopMode.GOES_ON;

    public static AgentComponent start(
            NodeContext context, MasterLinks links, NodeRoleManager manager, Consumer<Problem> end) {
        try {
            return new AgentComponent(context, links, manager, end);
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "agent_start",
                    "Cannot read this worker's saved state: %s. Check its disk.".formatted(e.getMessage())));
        }
    }

    private AgentComponent(NodeContext context, MasterLinks links, NodeRoleManager manager, Consumer<Problem> end)
            throws IOException {
        this.context = context;
        Path directory = context.directory().agent();
        DesiredStateLog log = stack.add(new DesiredStateLog(context.directory().desiredState(), desired));
        UsageJournal journal = stack.add(new UsageJournal(directory.resolve("journal")));
        ClusterTimeEstimate time = context.clusterTime();
        machine = stack.add(new HostState(HostPrograms.system(), context.tasks(), context.clock()));
        machine.onAlerts(alerts -> report.alerts("host-state", alerts));
        DriverFactory drivers = new DriverFactory(context, machine);
        driver = drivers.vpn();
        TrafficMeter meter = new TrafficMeter(driver, journal, metrics, hostMetricsSource(), report);
        AgentCertificateAdapter certificates = new AgentCertificateAdapter(context, manager::needsMasterKeys);
        guests = stack.add(new GuestComponent(context, desired, machine, report, time));
        leases = createLeases();
        proxy = haproxy(directory);
        tunnels = DriverFactory.tunnels(context.directory(), context.node(), machine, context.ids());
        firewall = stack.add(drivers.firewall(desired, report, time));

        SessionStorage storage = new SessionStorage(
                journal, MasterAddressBook.TextStorage.file(context.directory().masters()));
        MasterSessionHandler.Dependencies dependencies = new MasterSessionHandler.Dependencies(
                self(links),
                desired,
                report,
                storage,
                certificates,
                manager::onRoleAssigned,
                requestListener(),
                time,
                leases,
                Optional.of(stack.add(drivers.prober(report))));
        manager.onWarnings(now -> report.warnings("master", now));
        manager.onAlerts(now -> report.alerts("master", now));
        MasterAddressBook book = new MasterAddressBook(storage, certificates, Optional.of(own()));
        connector = new MasterConnector(
                links, book, dependencies, (code, why) -> end.accept(new Problem.Forbidden(code, why)));
        monitor(report, manager);
        desired.onConfigRevision(stack.add(new ConfigFilesComponent(context, links, this::master, report))::onRevision);
        VpnReconciler reconciler = new VpnReconciler(desired, log, driver, time, report);
        // Closed in reverse order: the meter takes a final reading once nothing else uses the
        // driver, so a planned stop loses no usage.
        stack.add(() -> driver.stop(coreOnClose));
        stack.add(() -> meter.finish(coreOnClose == VpnDriver.StopMode.ENDS));
        StepLoop talking = sessionLoop(storage, meter);
        StepLoop working = loop("worker", reconciler);
        desired.onAnyChange(working::wake);
        time.onStep(working::wake);
        leases.onChange(talking::wake, guests::wake);
        driver.onChange(working::wake);
        driver.addressLimiter().ifPresent(limiter -> desired.onRefusedAddresses(limiter::refuse));
        report.onChange(talking::wake);

        working.start();
        loop("meter", meter).start();
        startGuestsAndNetworks(book);
        talking.start();
    }

    private void startGuestsAndNetworks(MasterAddressBook book) throws IOException {
        Predicate<String> ownDevices = BridgeNames.ofNetworks(context.node().nodeId());
        BooleanSupplier inTouch = () -> connector.status().live();
        var networks = new NetworkGuard(() -> HostNetworks.read(ownDevices), book::list, inTouch, context.clock());
        var usage = new HostUsageMonitor(desired, report, ownDevices);
        desired.onChange(usage::noteAssigned);
        guests.start(capacity(), leases, inTouch, networks);
        others(guests.names(), networks).forEach(StepLoop::start);
        loop("host-usage", usage).start();
    }

    /** Starts the session's storage, and returns the session's loop, which is not started yet. */
    private StepLoop sessionLoop(SessionStorage storage, TrafficMeter meter) {
        stack.add(storage::saveMasters);
        StepLoop saving = loop("session-storage", storage);
        StepLoop talking = loop("session", connector);
        connector.onWork(talking::wake);
        storage.onChange(saving::wake, talking::wake);
        meter.onChange(saving::wake);
        saving.start();
        return talking;
    }

    private void monitor(StatusReporter report, NodeRoleManager manager) throws IOException {
        HostMonitor host = stack.add(new HostMonitor(context.directory().agent(), report, context.clock()));
        stack.add(new HealthServer(context.directory().healthSocket(), () -> health(host, manager), context.tasks()));
    }

    /** Whoever asks may just have installed a program, so the agent looks for programs now. */
    private NodeHealth health(HostMonitor host, NodeRoleManager manager) {
        guests.wake();
        return new NodeHealth(
                master(),
                connector.status().why(),
                connector.duplicate().orElse(""),
                manager.store().flatMap(EtcdStore::failure).orElse(""),
                Stream.concat(host.alerts().stream(), machine.alerts().stream()).toList());
    }

    private NodeRequestListener requestListener() {
        Map<NodeRequest.TaskCase, NodeTask> tasks = new EnumMap<>(guests.tasks());
        tasks.put(NodeRequest.TaskCase.INSPECT_FIREWALL, (request, reply) -> {
            reply.send(NodeReply.newBuilder().setFirewall(firewall.inspect(request.getInspectFirewall())));
            return 0;
        });
        tasks.put(NodeRequest.TaskCase.SEARCH_CONNECTIONS, (request, reply) -> {
            reply.send(NodeReply.newBuilder().setConnections(driver.searchLog(request.getSearchConnections())));
            return 0;
        });
        tasks.put(NodeRequest.TaskCase.RESOLVE_NAMES, (request, reply) -> {
            reply.send(NodeReply.newBuilder()
                    .setConnections(DestinationResolver.resolve(request.getResolveNames(), context.tasks())));
            return 0;
        });
        tasks.put(NodeRequest.TaskCase.INSTALL_PACKAGES, new PackageTask(machine.programs(), guests::wake));
        return new UpgradeOrderHandler(
                context.directory(), context.clock(), context.tasks(), new NodeRequestHandler(tasks, context.tasks()));
    }

    /** Creates the loops that depend only on the desired state. */
    private List<StepLoop> others(HostsFiles files, NetworkGuard networks) {
        String node = context.node().nodeId();

        FloatingAddressDriver floating =
                new FloatingAddressDriver(context.directory().agent().resolve("floating"), machine);
        AcmeChallengeListener challenges = stack.add(AcmeChallengeListener.ofWorker(context, desired));
        List<StepLoop> others = List.of(
                loop("challenges", _ -> {
                    challenges.reconcile();
                    return Duration.ofHours(1);
                }),
                loop("balancers", new LoadBalancerReconciler(desired, proxy, Optional.of(floating), report)),
                loop("firewall", firewall),
                loop("member-ports", new MemberPortGuard(node, desired, machine, report)),
                loop("services", new ServiceReconciler(node, desired, machine, networks, report)),
                loop("networks", new NetworkReconciler(desired, tunnels, files, networks, report)));
        others.forEach(each -> desired.onChange(each::wake));
        return others;
    }

    private MasterSessionHandler.AgentInfo self(MasterLinks links) {
        return new MasterSessionHandler.AgentInfo(
                BuildVersion.text(),
                context.ids().id(),
                LocalAddresses::list,
                () -> metrics.metrics().toBuilder()
                        .addAllLinks(links.linkReports())
                        .addAllInstances(guests.loads())
                        .addAllMembers(proxy.loads())
                        .addAllBalancers(proxy.rates())
                        .addAllUserAddresses(driver.addressLimiter()
                                .map(AddressLimiter::report)
                                .orElse(List.of()))
                        .build(),
                context.clock(),
                context.ids());
    }

    private HaproxyDriver haproxy(Path directory) {
        return new HaproxyDriver(directory.resolve("balancers"), System.getenv(), context.clock());
    }

    private HostMetricsReader hostMetricsSource() {
        return new HostMetricsReader(Path.of("/proc"), context.directory().root());
    }

    /** Returns what the machine offers. Programs are looked for each time, because they may be installed later. */
    private Supplier<Capacity> capacity() throws IOException {
        HostMetrics hostMetrics = hostMetricsSource().read(context.clock().nanos());
        Capacity hardware = Capacity.newBuilder()
                .setCpuMillis(Runtime.getRuntime().availableProcessors() * 1000)
                .setMemoryBytes(hostMetrics.memoryTotalBytes())
                .setHeapBytes(Runtime.getRuntime().maxMemory())
                .setDiskBytes(hostMetrics.diskTotalBytes())
                .build();
        return () -> hardware.toBuilder()
                .setBalancer(proxy.isAvailable())
                .setTunnelKey(tunnels.key())
                .build();
    }

    private SingletonLeases createLeases() throws IOException {
        BootClock clock = new BootClock(Path.of("/proc/uptime"));
        return new SingletonLeases(
                clock,
                ProcessWatchdog.of(context.node().nodeId(), context.directory().root(), clock));
    }

    private StepLoop loop(String name, StepLoop.Step step) {
        return stack.add(new StepLoop(name, step, context.clock()));
    }

    /**
     * Returns the address at which the agent reaches a master on the same node: loopback, or the single listen address.
     */
    private MasterAddressBook.LocalMaster own() {
        NodeFile node = context.node();
        return new MasterAddressBook.LocalMaster(
                node.nodeId(), node.localEndpoint(node.ports().agents()));
    }

    /** Returns true once a master accepts this node's heartbeats, or the worker serves its saved assignments. */
    public boolean ready() {
        return connector.status().live() || (serves() && connector.duplicate().isEmpty());
    }

    /** Announces that this node is about to stop, with or without its machine. Blocks. */
    public void depart(boolean withMachine) {
        var departure = new PlannedDeparture(report, () -> connector.status().live(), leases::isNeeded);
        PlannedDeparture planned = withMachine
                ? departure.ofMachine(guests::shutDown)
                : departure.ofAgent(coreOnClose == VpnDriver.StopMode.ENDS);
        while (!planned.advance(context.clock()::nanos)) {
            TaskRunner.pause(Duration.ofMillis(20));
        }
    }

    public void stopCoreOnClose() {
        coreOnClose = VpnDriver.StopMode.ENDS;
    }

    /** Replaces the node's warnings from one source. */
    public void warn(String source, List<String> warnings) {
        report.warnings(source, warnings);
    }

    /** Returns how this node is to answer subscription links as a worker. It survives a restart. */
    public SubscriptionsItem subscriptions() {
        return desired.get(SubscriptionAssigner.PREFIX + context.node().nodeId())
                .map(Item::getSubscriptions)
                .orElseGet(SubscriptionsItem::getDefaultInstance);
    }

    /** Why it is not ready. */
    public String notReadyReason() {
        return "no master takes its heartbeats: " + connector.status().why();
    }

    /** Returns the master that accepts this node's heartbeats, or an empty string. */
    public String master() {
        return connector.status().live() ? connector.status().master() : "";
    }

    /** True while the core answers. */
    public boolean serves() {
        return driver.read().isPresent();
    }

    /** Returns the node's current metrics. */
    public Metrics metrics() {
        return metrics.metrics();
    }

    @Override
    public void close() {
        stack.close();
    }
}
