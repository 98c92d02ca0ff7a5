package dev.covey.node.agent;

import dev.covey.agent.cluster.firewall.FirewallReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateLog;
import dev.covey.agent.platform.desired.DesiredStateWriter;
import dev.covey.agent.platform.health.HostMonitor;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostLoadSampler;
import dev.covey.agent.platform.host.HostMetrics;
import dev.covey.agent.platform.host.HostMetricsReader;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.requests.NodeRequestHandler;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.session.LeaseRenewal;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.agent.platform.session.MasterConnector;
import dev.covey.agent.platform.session.MasterSessionHandler;
import dev.covey.agent.platform.session.NodeRequestListener;
import dev.covey.agent.platform.session.PlannedDeparture;
import dev.covey.agent.platform.session.SessionStorage;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.agent.platform.usage.HostUsageMonitor;
import dev.covey.master.vpn.listeners.SubscriptionAssigner;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.health.HealthServer;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.program.BuildVersion;
import dev.covey.node.upgrade.UpgradeOrderHandler;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.EtcdStore;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.ProbeRequest;
import dev.covey.wire.v1.SubscriptionsItem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds and runs the core of a node's agent: the session with the active master, the saved desired state and the
 * firewall.
 */
public final class AgentComponent implements AutoCloseable {
    private final NodeContext context;
    private final MasterConnector connector;
    private final StatusReporter report = new StatusReporter();
    private final DesiredState desired = new DesiredState();
    private final HostState machine;
    private final HostLoadSampler load;
    private final Capacity hardware;
    private final FirewallReconciler firewall;
    private final AgentProducts products;
    private final StepLoop starting;
    private final CloseStack stack = new CloseStack();
    private volatile boolean daemonsStop;

    private AgentComponent(NodeContext context, MasterLinks links, NodeRoles manager, Consumer<Problem> end)
            throws IOException {
        this.context = context;
        ClusterTimeEstimate time = context.clusterTime();
        DesiredStateLog log = stack.add(new DesiredStateLog(context.directory().desiredState(), desired));
        var writer = new DesiredStateWriter(desired, log, time, report);
        machine = stack.add(new HostState(HostPrograms.system(), context.tasks(), context.clock()));
        machine.onAlerts(alerts -> report.alerts("host-state", alerts));
        load = new HostLoadSampler(hostMetrics());
        hardware = hardware();
        firewall = stack.add(new FirewallReconciler(
                desired,
                context.directory().firewall(),
                machine,
                report,
                context.clock(),
                time::millis,
                context.tasks()));

        var certificates = new AgentCertificateAdapter(context, manager::needsMasterKeys);
        var storage = new SessionStorage(
                MasterAddressBook.TextStorage.file(context.directory().masters()));
        var book = new MasterAddressBook(storage, certificates, Optional.of(own()));
        var dependencies = new MasterSessionHandler.Dependencies(
                self(links),
                desired,
                report,
                storage,
                certificates,
                manager::onRoleAssigned,
                requestListener(),
                time,
                this::leases,
                Optional.of(this::probe));
        connector = new MasterConnector(
                links, book, dependencies, (code, why) -> end.accept(new Problem.Forbidden(code, why)));

        desired.onConfigRevision(stack.add(new ConfigFilesComponent(context, links, this::master, report))::onRevision);

        StepLoop saving = new StepLoop("session-storage", storage, context.clock());
        StepLoop talking = new StepLoop("session", connector, context.clock());
        StepLoop working = new StepLoop("worker", writer, context.clock());
        // The products are closed after the loops that use them.
        products = stack.add(new AgentProducts(new AgentCore(
                context,
                desired,
                report,
                machine,
                load,
                writer,
                storage,
                book,
                () -> connector.status().live(),
                this::capacity,
                new AgentCore.Loops(talking::wake, saving::wake, working::wake))));
        stack.add(storage::saveMasters);
        List.of(saving, talking, working).forEach(stack::add);
        starting = loop("products", _ -> products.step());
        monitor(manager);

        connector.onWork(talking::wake);
        storage.onChange(saving::wake, talking::wake);
        report.onChange(talking::wake);
        desired.onAnyChange(working::wake);
        time.onStep(working::wake);
        startProducts();
        startHostLoops();
        List.of(saving, working, starting, talking).forEach(StepLoop::start);
    }

    public static AgentComponent start(
            NodeContext context, MasterLinks links, NodeRoles manager, Consumer<Problem> end) {
        try {
            return new AgentComponent(context, links, manager, end);
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "agent_start",
                    "Cannot read this worker's saved state: %s. Check its disk.".formatted(e.getMessage())));
        }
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

    /** Replaces the node's warnings from one source. */
    public void warn(String source, List<String> warnings) {
        report.warnings(source, warnings);
    }

    /** Returns how this node is to answer requests for subscription URLs as a worker. It survives a restart. */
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

    private void startProducts() throws IOException {
        desired.onChange(starting::wake);
        desired.onPurposes(purposes -> {
            products.setPurposes(purposes);
            starting.wake();
        });
        products.startNeeded();
        // The first report must have the full capacity, or the masters would plan without this node.
        report.capacity(capacity());
    }

    private void startHostLoops() {
        var usage = new HostUsageMonitor(
                desired, report, BridgeNames.ofNetworks(context.node().nodeId()));
        desired.onChange(usage::noteAssigned);
        StepLoop filtering = loop("firewall", firewall);
        desired.onChange(filtering::wake);
        List.of(filtering, loop("host-usage", usage), loop("host-load", load)).forEach(StepLoop::start);
    }

    private void monitor(NodeRoles manager) throws IOException {
        manager.onWarnings(now -> report.warnings("master", now));
        manager.onAlerts(now -> report.alerts("master", now));
        HostMonitor host = stack.add(new HostMonitor(context.directory().agent(), report, context.clock()));
        stack.add(new HealthServer(context.directory().healthSocket(), () -> health(host, manager), context.tasks()));
    }

    /** Whoever asks may just have installed a program, so the agent looks for programs now. */
    private NodeHealth health(HostMonitor host, NodeRoles manager) {
        lookForPrograms();
        return new NodeHealth(
                master(),
                connector.status().why(),
                connector.duplicate().orElse(""),
                manager.store().flatMap(EtcdStore::failure).orElse(""),
                Stream.concat(host.alerts().stream(), machine.alerts().stream()).toList());
    }

    private void lookForPrograms() {
        products.started().forEach(AgentProduct::wake);
        starting.wake();
    }

    private NodeRequestListener requestListener() {
        var packages = new PackageTask(machine.programs(), this::lookForPrograms);
        Map<NodeRequest.TaskCase, NodeTask> own = Map.of(
                NodeRequest.TaskCase.INSPECT_FIREWALL,
                (request, reply) -> {
                    reply.send(NodeReply.newBuilder().setFirewall(firewall.inspect(request.getInspectFirewall())));
                    return 0;
                },
                NodeRequest.TaskCase.INSTALL_PACKAGES,
                packages,
                NodeRequest.TaskCase.REBOOT,
                new RebootTask(
                        machine.programs(),
                        packages,
                        () -> products.started().stream()
                                .flatMap(product -> product.working().stream())
                                .toList()),
                NodeRequest.TaskCase.SHUT_DOWN,
                new ShutdownTask(
                        machine.programs(), context.tasks(), () -> stopWorkloads(PlannedDeparture::ofCluster)));
        var handler = new NodeRequestHandler(
                type -> Optional.ofNullable(own.get(type)).or(() -> products.task(type)), context.tasks());
        return new UpgradeOrderHandler(context.directory(), context.clock(), context.tasks(), handler);
    }

    private MasterSessionHandler.AgentInfo self(MasterLinks links) {
        Supplier<Metrics> heartbeat = () -> {
            Metrics.Builder all = load.metrics().toBuilder().addAllLinks(links.linkReports());
            products.started().forEach(product -> product.addTo(all));
            return all.build();
        };
        return new MasterSessionHandler.AgentInfo(
                BuildVersion.text(),
                context.ids().id(),
                LocalAddresses::list,
                heartbeat,
                context.clock(),
                context.ids());
    }

    private LeaseRenewal leases() {
        return products.started().stream()
                .flatMap(product -> product.leases().stream())
                .findFirst()
                .orElse(LeaseRenewal.NONE);
    }

    /**
     * The masters ask only workers with the purpose vpn. A round that comes before the product has started is skipped.
     */
    private void probe(ProbeRequest request, Consumer<ProbeReport> reply) {
        products.started().forEach(product -> product.prober().ifPresent(prober -> prober.start(request, reply)));
    }

    private HostMetricsReader hostMetrics() {
        return new HostMetricsReader(Path.of("/proc"), context.directory().root());
    }

    private Capacity hardware() throws IOException {
        HostMetrics host = hostMetrics().read(context.clock().nanos());
        return Capacity.newBuilder()
                .setCpuMillis(Runtime.getRuntime().availableProcessors() * 1000)
                .setMemoryBytes(host.memoryTotalBytes())
                .setHeapBytes(Runtime.getRuntime().maxMemory())
                .setDiskBytes(host.diskTotalBytes())
                .build();
    }

    private Capacity capacity() {
        Capacity.Builder all = hardware.toBuilder();
        products.started().forEach(product -> product.addTo(all));
        return all.build();
    }

    private StepLoop loop(String name, StepLoop.Step step) {
        return stack.add(new StepLoop(name, step, context.clock()));
    }

    /** Announces that this node is about to stop, with or without its machine. Blocks. */
    public void depart(boolean withMachine) {
        if (withMachine) {
            stopWorkloads(PlannedDeparture::ofMachine);
        } else {
            follow(newDeparture().ofAgent(daemonsStop));
        }
    }

    /** Returns a sentence for each failure. After a shutdown of the cluster, that of the machine has nothing to do. */
    private synchronized List<String> stopWorkloads(BiFunction<PlannedDeparture, Runnable, PlannedDeparture> kind) {
        List<String> failures = new ArrayList<>();
        if (!report.isMachineStopping()) {
            products.started().forEach(AgentProduct::beginShutdown);
            follow(kind.apply(
                    newDeparture(), () -> products.started().forEach(product -> failures.addAll(product.shutDown()))));
        }

        return failures;
    }

    private PlannedDeparture newDeparture() {
        return new PlannedDeparture(report, () -> connector.status().live(), () -> leases().isNeeded());
    }

    private void follow(PlannedDeparture planned) {
        while (!planned.advance(context.clock()::nanos)) {
            TaskRunner.pause(Duration.ofMillis(20));
        }
    }

    /** Makes {@link #close} stop the VPN core after a last reading, instead of leaving it running. */
    public void stopCoreOnClose() {
        daemonsStop = true;
        products.started().forEach(AgentProduct::stopDaemonOnClose);
    }

    /** Returns whether the VPN core answers. */
    public boolean serves() {
        return products.started().stream().anyMatch(AgentProduct::serves);
    }

    /** Returns the current load of the machine. */
    public Metrics metrics() {
        return load.metrics();
    }

    @Override
    public void close() {
        stack.close();
    }
}
