package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.agent.platform.process.ReportSocket;
import dev.covey.agent.vpn.driver.AddressLimiter;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.egress.EgressFilter;
import dev.covey.agent.vpn.log.ConnectionLog;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.OnDemandTimer;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.SearchConnections;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Runs a worker's VPN inbounds and users on Xray-core. The package documentation explains the design. */
public final class XrayDriver implements VpnDriver {

    private static final Logger LOG = LoggerFactory.getLogger(XrayDriver.class);
    private static final List<String> PROTOCOLS = List.of("vlessReality", "stack");

    /** The core's work for each change, or with older ciphers for each connection, grows with the number of users. */
    private static final int MAX_SHADOWSOCKS_USERS = 20_000;

    private static final Duration FILTER_CHECK = Duration.ofSeconds(3);

    private static final int MAX_FAILED_READINGS = 20;

    /** A reading that fails after this time has waited for the core in vain. */
    private static final Duration HANGS_AFTER = Duration.ofSeconds(9);

    private final CoreHome home;
    private final CoreProcess processes;
    private final ConfigCompiler compiler;
    private final EgressFilter filter;
    private final CoreExits exits;
    private final CoreRouter router;
    private final ConnectionLog log;
    private final List<OnDemandTimer> timers;
    private final TaskRunner tasks;
    private final Clock clock;
    private final HostPrograms programs;
    private final CoreSupervisor supervisor;
    private final ClientEnforcer enforcer;
    private final CoreConnections connections;
    private final VacantAccounts vacant;
    private final SpeedLimits speeds = new SpeedLimits();

    private final Map<String, Set<CoreTag>> tags = new HashMap<>();
    private final Map<String, Set<Long>> admitted = new HashMap<>();
    private final AtomicBoolean routingStale = new AtomicBoolean();
    private final CoreAlerts alerts;
    private final LongSupplier memoryBytes;
    private volatile Runnable listener = () -> {};
    /** The core whose last reading found no user online. */
    private volatile String quietCore = "";

    /** The core that lacks a feature which is in use, and that is restarted after its next reading. */
    private volatile String outgrownCore = "";

    /** The core that has left its last reading unanswered. */
    private volatile String hungCore = "";

    private volatile boolean connectedSinceReading;
    private volatile Map<Long, Bytes> lastCounters = Map.of();
    private @Nullable ReportSocket events;
    private String core = "";
    private boolean coreIsCurrent;
    private int failedReadings;
    private long sentMemoryBytes;

    /** Creates a driver. The core does not start until {@link #ensureRunning}. */
    public XrayDriver(XraySettings settings, HostState host, Clock clock, IdGenerator ids, TaskRunner tasks) {
        this.home = CoreHome.in(settings.home());
        this.processes = new CoreProcess(settings.binary(), home, ids);
        this.compiler = new ConfigCompiler(settings.binary());
        this.filter = new EgressFilter(host, home.daemon(), home.trafficClasses(), settings.ownPorts());
        this.connections = new CoreConnections(home);
        this.exits = new CoreExits(connections, tasks, this::reroute);
        this.router = new CoreRouter(compiler, filter, exits, ids);
        this.log = new ConnectionLog(home.connectionLog(), clock, ConnectionLog.MAX_BYTES);
        this.vacant = new VacantAccounts(ids);
        this.tasks = tasks;
        this.clock = clock;
        this.programs = host.programs();
        this.alerts = new CoreAlerts(home, tasks, () -> listener.run());
        this.memoryBytes = settings.memoryBytes();
        this.supervisor = new CoreSupervisor(processes, home, alerts, tasks, clock);

        this.enforcer = new ClientEnforcer(settings.isAssigned(), new AddressLimiter(clock), connections);
        this.timers = List.of(
                tasks.whileNeeded(ConnectionLog.FLUSH_INTERVAL, log::flush),
                tasks.whileNeeded(CoreExits.PROBE_INTERVAL, exits::probeAll),
                tasks.whileNeeded(FILTER_CHECK, this::refreshFilter),
                tasks.whileNeeded(FILTER_CHECK, filter::resolveNames));
    }

    /** Stops the core that an agent left running in {@code home}, and removes its egress filter. */
    public static void stopCore(Path home) {
        ManagedDaemon daemon = new ManagedDaemon("xray", home);
        daemon.stop();
        EgressFilter.removeTable(daemon);
    }

    private boolean refreshFilter() {
        boolean wasActive = filter.isActive();
        filter.refresh();
        if (filter.isActive() != wasActive) {
            reroute();
        }
        return filter.isNeeded();
    }

    private void reroute() {
        routingStale.set(true);
        listener.run();
    }

    @Override
    public void onChange(Runnable wake) {
        listener = wake;
        supervisor.onChange(wake);
    }

    @Override
    public Optional<String> unsupportedReason(InboundConfig inbound) {
        return PROTOCOLS.contains(inbound.protocol())
                ? Optional.empty()
                : Optional.of("This node's VPN core does not support the protocol '"
                        + inbound.protocol()
                        + "'. Update Covey on this node.");
    }

    @Override
    public boolean mayHaveOrphanedCore() {
        return Files.exists(home.epoch());
    }

    @Override
    public String ensureRunning() throws DriverException {
        listen();
        CoreProcess.Running process = supervisor.ensureRunning().core();
        String running = process.epoch();
        if (running.equals(hungCore)) {
            throw new DriverException("The VPN core of its worker does not answer. It is restarted if that lasts.");
        }
        if (!running.equals(core)) {
            coreIsCurrent = process.staleSettings().isEmpty() && connections.isCurrent();
            loadBbr();
            speeds.reset();
            sentMemoryBytes = 0;
            core = running;
            tags.clear();
            admitted.clear();
            router.reset();
            failedReadings = 0;
        }
        if (coreIsCurrent) {
            speeds.sync(connections);
            syncMemory();
        }
        needCurrentCoreIf(!speeds.isEmpty() || !exits.isEmpty());
        // A new agent must not replace the rules of a running core before it knows the inbounds.
        if (routingStale.getAndSet(false) && router.hasInbounds()) {
            timers.forEach(OnDemandTimer::start);
            router.apply(api());
        }
        return running;
    }

    /** The core selects BBR for its own sockets, but may not load the module. The machine's default stays. */
    private void loadBbr() {
        if (HostPrograms.isRoot() && !Files.exists(Path.of("/sys/module/tcp_bbr"))) {
            var _ = programs.tryRun("modprobe", "-q", "tcp_bbr");
        }
    }

    private void syncMemory() throws DriverException {
        long bytes = memoryBytes.getAsLong();
        if (bytes != sentMemoryBytes) {
            connections.setMemory(bytes);
            sentMemoryBytes = bytes;
        }
    }

    private void needCurrentCoreIf(boolean needed) {
        if (needed && !coreIsCurrent) {
            outgrownCore = core;
            quietCore = "";
        }
    }

    @Override
    public void assign(String key, Optional<Item> item) {
        enforcer.limiter().assign(key, item);
        speeds.assign(key, item);
        exits.assign(key, item);
    }

    @Override
    public Map<String, ItemStatus> exits() {
        return exits.statuses();
    }

    @Override
    public void route(Collection<InboundConfig> inbounds) throws DriverException {
        log.configure(inbounds.stream()
                .filter(inbound -> inbound.egress().logRetention().isPositive())
                .collect(Collectors.toMap(
                        InboundConfig::id, inbound -> inbound.egress().logRetention())));
        try {
            router.route(api(), inbounds);
        } finally {
            timers.forEach(OnDemandTimer::start);
        }
    }

    @Override
    public ConnectionReport searchLog(SearchConnections search) throws IOException {
        return log.search(search);
    }

    private void listen() throws DriverException {
        if (events != null) {
            return;
        }
        try {
            events = new ReportSocket(home.events(), tasks, this::opened);
        } catch (IOException e) {
            throw new DriverException(
                    "The core cannot report connections: " + home.events() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Takes the core's report of an incident or a new connection, whose destination goes only to the connection log.
     */
    private void opened(String report) {
        try {
            JsonNode event = Json.readTree(report.getBytes(StandardCharsets.ISO_8859_1));
            alerts.reported(event);
            CoreClient.parse(event).ifPresent(client -> {
                if (!event.path("outbound").asString("").equals(BaseConfig.BLOCK)) {
                    log.record(
                            client.inbound(),
                            client.account(),
                            event.path("target").asString(""));
                }
                connectedSinceReading = true;
                enforcer.check(client);
            });
        } catch (ProblemException e) {
            LOG.warn("cannot parse a connection event from the core");
        }
    }

    @Override
    public Map<String, Served> served() throws DriverException {
        CoreApi api = api();
        Map<String, Served> served = new HashMap<>();
        tags.clear();
        admitted.clear();
        for (String text : api.tags()) {
            Optional<CoreTag> parsed = CoreTag.parse(text);
            if (parsed.isEmpty()) {
                continue;
            }
            CoreTag tag = parsed.get();
            Map<Long, String> users = api.users(text);
            tagsOf(tag.id()).add(tag);
            admitted.put(tag.id(), new HashSet<>(users.keySet()));
            // A crash left two versions of one inbound. An empty fingerprint gets both replaced.
            served.merge(tag.id(), new Served(tag.fingerprint(), users), (_, _) -> new Served("", users));
        }
        // The core may have carried out a removal whose answer came too late.
        closeUnauthorized();
        return served;
    }

    @Override
    public void open(InboundConfig inbound, Map<Long, String> users) throws DriverException {
        CoreApi api = api();
        CoreTag tag = CoreTag.of(inbound);
        Set<CoreTag> before = Set.copyOf(tagsOf(inbound.id()));
        checkSize(tag, users.size());
        checkPort(api, inbound);
        needCurrentCoreIf(inbound.stack().protocol() == ProtocolStack.Protocol.HYSTERIA2);
        var compiled = compiler.listener(ListenerConfig.of(inbound, router.prepare(api, inbound), vacant.credential()));
        if (before.contains(tag)) {
            remove(api, tag);
        }
        api.addInbound(compiled, users);
        tagsOf(inbound.id()).add(tag);
        admitted.put(inbound.id(), new HashSet<>(users.keySet()));
        for (CoreTag old : before) {
            if (!old.equals(tag)) {
                remove(api, old);
            }
        }
        router.apply(api);
        closeUnauthorized();
        timers.forEach(OnDemandTimer::start);
    }

    /** Replaces a listener of Shadowsocks. TCP connections stay open; UDP sessions start over. */
    private void reopen(CoreTag tag, Map<Long, String> coming, Collection<Long> leaving) throws DriverException {
        Map<Long, String> users = api().users(tag.toString());
        leaving.forEach(users::remove);
        users.putAll(coming);
        open(router.inbound(tag.id()).orElseThrow(() -> new DriverException("The inbound has no routes yet.")), users);
    }

    private void checkSize(CoreTag tag, int users) throws DriverException {
        if (tag.stack().protocol() == ProtocolStack.Protocol.SHADOWSOCKS && users > MAX_SHADOWSOCKS_USERS) {
            close(tag.id());
            throw new DriverException(
                    "Shadowsocks serves at most " + MAX_SHADOWSOCKS_USERS + " users. Give its route to fewer.");
        }
    }

    private Stream<CoreTag> openTags() {
        return tags.values().stream().flatMap(Set::stream);
    }

    // The core uses SO_REUSEPORT, so two processes could listen on one port unnoticed.
    private void checkPort(CoreApi api, InboundConfig inbound) throws DriverException {
        int port = inbound.port();
        List<ProtocolStack> open =
                openTags().filter(tag -> tag.port() == port).map(CoreTag::stack).toList();
        boolean hasTcp = open.stream().anyMatch(ProtocolStack::usesTcpPort)
                || api.tags().stream().anyMatch(tag -> PortFronts.holds(tag, port));
        try (ServerSocket probe = new ServerSocket()) {
            if (inbound.stack().usesTcpPort() && !hasTcp) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(port));
            }
            if (inbound.stack().usesUdpPort() && open.stream().noneMatch(ProtocolStack::usesUdpPort)) {
                new DatagramSocket(port).close();
            }
        } catch (IOException e) {
            throw new DriverException(
                    "Cannot listen on port "
                            + port
                            + " ("
                            + e.getMessage()
                            + "). Free it, or choose another port for the inbound.",
                    e);
        }
    }

    private void remove(CoreApi api, CoreTag tag) throws DriverException {
        api.removeInbound(tag.toString());
        XhttpConnections.close(tag);
        tagsOf(tag.id()).remove(tag);
    }

    @Override
    public void close(String inbound) throws DriverException {
        CoreApi api = api();
        for (CoreTag tag : Set.copyOf(tagsOf(inbound))) {
            remove(api, tag);
        }
        tags.remove(inbound);
        admitted.remove(inbound);
        closeUnauthorized();
    }

    @Override
    public void addUsers(String inbound, Map<Long, String> users) throws DriverException {
        CoreApi api = api();
        Set<Long> present = admitted.getOrDefault(inbound, Set.of());
        for (CoreTag tag : List.copyOf(tagsOf(inbound))) {
            checkSize(tag, present.size() + users.size());
            if (VacantAccounts.needsNewListener(api, tag, present.size(), users.size())) {
                reopen(tag, users, List.of());
                break;
            }
            // Older Shadowsocks would keep both credentials of a user.
            vacant.remove(
                    api, tag, users.keySet().stream().filter(present::contains).toList());
            api.addUsers(tag.toString(), users);
        }
        if (users.keySet().stream().anyMatch(present::contains)) {
            closeUnauthorized();
        }
        admitted.computeIfAbsent(inbound, _ -> new HashSet<>()).addAll(users.keySet());
    }

    @Override
    public void removeUsers(String inbound, Collection<Long> users) throws DriverException {
        CoreApi api = api();
        int present = admitted.getOrDefault(inbound, Set.of()).size();
        for (CoreTag tag : List.copyOf(tagsOf(inbound))) {
            if (VacantAccounts.needsNewListener(api, tag, present, 2 * users.size())) {
                reopen(tag, Map.of(), users);
                break;
            }
            vacant.remove(api, tag, users);
        }
        admitted.getOrDefault(inbound, Set.of()).removeAll(users);
        closeUnauthorized();
    }

    /** A stale core may be too old for this. Its restart after the next reading closes all connections. */
    private void closeUnauthorized() throws DriverException {
        if (supervisor
                .runningCore()
                .filter(handle -> !handle.core().staleSettings().isEmpty())
                .isEmpty()) {
            connections.closeUnauthorized();
        }
    }

    @Override
    public Optional<TrafficReading> read() {
        // The exit of an adopted core is not signalled until its new parent reaps it.
        if (supervisor.hasDied()) {
            listener.run();
        }
        Optional<CoreSupervisor.CoreHandle> living = supervisor.runningCore();
        return living.isEmpty() ? Optional.empty() : read(living.get());
    }

    @Override
    public boolean isQuiet() {
        return !connectedSinceReading
                && supervisor
                        .runningCore()
                        .filter(handle -> handle.core().epoch().equals(quietCore))
                        .isPresent();
    }

    private Optional<TrafficReading> read(CoreSupervisor.CoreHandle handle) {
        long begun = clock.nanos();
        try {
            connectedSinceReading = false;
            // A stale core is about to be restarted, and may be too old to list its clients.
            Map<CoreClient, Duration> clients =
                    handle.core().staleSettings().isEmpty() ? connections.clients() : Map.of();
            TrafficReading reading =
                    CounterReading.of(handle.core().epoch(), handle.api().counters(), clients.keySet());
            failedReadings = 0;
            setHungCore("");
            quietCore = clients.isEmpty() && reading.users().equals(lastCounters) ? reading.core() : "";
            lastCounters = reading.users();
            enforcer.checkActive(clients);
            processes.trimLog();
            restartIfStale(handle);
            return Optional.of(reading);
        } catch (DriverException e) {
            LOG.warn("cannot read the core's counters: {}", e.getMessage());
            quietCore = "";
            if (clock.since(begun).compareTo(HANGS_AFTER) > 0) {
                setHungCore(handle.core().epoch());
            }
            if (++failedReadings >= MAX_FAILED_READINGS) {
                alerts.raise(HostAlert.Cause.CORE_RESTARTED, "The VPN core was restarted because it did not answer.");
                supervisor.kill(handle);
            }
            return Optional.empty();
        }
    }

    private void setHungCore(String epoch) {
        if (!epoch.equals(hungCore)) {
            hungCore = epoch;
            listener.run();
        }
    }

    /** Runs right after a reading, so that the traffic served without an agent is counted. */
    private void restartIfStale(CoreSupervisor.CoreHandle handle) {
        List<String> stale = handle.core().staleSettings();
        boolean outgrown = handle.core().staleProgram() && handle.core().epoch().equals(outgrownCore);
        if (stale.isEmpty() && !outgrown) {
            return;
        }
        String text = stale.isEmpty()
                ? "The VPN core was restarted because its previous version lacks a feature that is now in use."
                : "The VPN core was restarted because it cannot change these settings while it runs: "
                        + String.join(", ", stale)
                        + ".";
        alerts.raise(HostAlert.Cause.CORE_RESTARTED, text);
        supervisor.kill(handle);
    }

    @Override
    public Optional<AddressLimiter> addressLimiter() {
        return Optional.of(enforcer.limiter());
    }

    @Override
    public List<HostAlert> alerts() {
        return alerts.current();
    }

    @Override
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(filter.warnings());
        supervisor
                .runningCore()
                .map(CoreSupervisor.CoreHandle::core)
                .filter(CoreProcess.Running::staleProgram)
                .ifPresent(old -> warnings.add(
                        "The VPN core still runs the previous version of Xray. At a quiet time, run 'kill %d' on this node; users then reconnect."
                                .formatted(old.process().pid())));
        if (!core.isEmpty() && core.equals(outgrownCore)) {
            warnings.add(
                    "The VPN core is too old for exits, speed limits and Hysteria2. If COVEY_XRAY is set, remove it.");
        }
        log.warning().ifPresent(warnings::add);
        supervisor.problem().ifPresent(warnings::add);
        return warnings;
    }

    @Override
    public void stop(StopMode end) {
        timers.forEach(OnDemandTimer::cancel);
        supervisor.stop(end);
        if (end == StopMode.ENDS) {
            filter.remove();
        }
        log.flush();
        if (events != null) {
            events.close();
        }
        home.sockets().close();
    }

    private Set<CoreTag> tagsOf(String inbound) {
        return tags.computeIfAbsent(inbound, _ -> new HashSet<>());
    }

    private CoreApi api() throws DriverException {
        return supervisor
                .runningCore()
                .map(CoreSupervisor.CoreHandle::api)
                .orElseThrow(() -> new DriverException("The VPN core is not running."));
    }
}
