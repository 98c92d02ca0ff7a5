package dev.covey.dist.node;

import dev.covey.agent.balancer.Balancing;
import dev.covey.agent.balancer.haproxy.Haproxy;
import dev.covey.agent.desired.Desired;
import dev.covey.agent.desired.DesiredLog;
import dev.covey.agent.driver.VpnDriver;
import dev.covey.agent.health.HostMonitor;
import dev.covey.agent.host.BootClock;
import dev.covey.agent.host.ControlGroups;
import dev.covey.agent.host.LocalAddresses;
import dev.covey.agent.host.Vitals;
import dev.covey.agent.host.VitalsReader;
import dev.covey.agent.instance.Attendant;
import dev.covey.agent.instance.Console;
import dev.covey.agent.instance.Disks;
import dev.covey.agent.instance.Gauge;
import dev.covey.agent.instance.ImageMaker;
import dev.covey.agent.instance.Keeper;
import dev.covey.agent.instance.LogArchive;
import dev.covey.agent.instance.Restarts;
import dev.covey.agent.instance.docker.DockerEngine;
import dev.covey.agent.instance.docker.Rehearsal;
import dev.covey.agent.leash.Permits;
import dev.covey.agent.leash.ProcessLeash;
import dev.covey.agent.meter.Journal;
import dev.covey.agent.meter.Live;
import dev.covey.agent.meter.Meter;
import dev.covey.agent.network.Names;
import dev.covey.agent.network.Networking;
import dev.covey.agent.network.wireguard.WireGuard;
import dev.covey.agent.report.Report;
import dev.covey.agent.session.MasterBook;
import dev.covey.agent.session.Session;
import dev.covey.agent.session.Talk;
import dev.covey.agent.time.ClusterTime;
import dev.covey.agent.worker.Worker;
import dev.covey.dist.directory.NodeFile;
import dev.covey.dist.health.HealthServer;
import dev.covey.dist.health.NodeHealth;
import dev.covey.dist.program.Version;
import dev.covey.model.NodePorts;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import dev.covey.store.EtcdStore;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Wires up and runs a node's agent: the session with the active master and the workload
 * reconcilers.
 */
final class AgentPart implements AutoCloseable {

    private final Surroundings around;
    private final Session session;
    private final Live live = new Live();
    private final Report report = new Report();
    private final VpnDriver driver;
    private final Permits permits;
    private final Gauge gauge;
    private final Haproxy proxy;
    private final WireGuard tunnels;
    private final Closing closing = new Closing();
    private VpnDriver.Core coreOnClose = VpnDriver.Core.GOES_ON;

    static AgentPart start(
            Surroundings around, Links links, Mastership mastership, Consumer<Problem> end) {
        try {
            return new AgentPart(around, links, mastership, end);
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Failed(
                            "agent_start",
                            "Expected to read this worker's saved state, but: %s. Check its disk."
                                    .formatted(e.getMessage())));
        }
    }

    private AgentPart(
            Surroundings around, Links links, Mastership mastership, Consumer<Problem> end)
            throws IOException {
        this.around = around;
        Path directory = around.directory().agent();
        Desired desired = new Desired();
        DesiredLog log = closing.add(new DesiredLog(directory.resolve("desired"), desired));
        Journal journal = closing.add(new Journal(directory.resolve("journal")));
        ClusterTime time = new ClusterTime(around.clock());
        driver = new Drivers(around).vpn();
        Meter meter = new Meter(driver, journal, live, vitals(), report);
        Certified certificates = new Certified(around, mastership::isCalled);
        Names names = new Names(around.node().nodeId(), directory.resolve("names"));
        DockerEngine engine = closing.add(docker(names));
        Restarts restarts = new Restarts();
        permits = leashed();
        proxy = haproxy(directory);
        tunnels = wireGuard(directory);
        gauge = new Gauge(new ControlGroups(Path.of("/sys/fs/cgroup")), around.clock());
        Talk.Parts parts =
                new Talk.Parts(
                        self(links),
                        desired,
                        report,
                        journal,
                        certificates,
                        mastership::told,
                        attendant(engine.console(around.tasks()), restarts),
                        time,
                        permits,
                        Optional.of(closing.add(new Drivers(around).prober(report))));
        mastership.onTrouble(now -> report.warnings("master", now));
        MasterBook book =
                new MasterBook(around.directory().masters(), certificates, Optional.of(own()));
        session = new Session(links, book, parts, why -> end.accept(removed(why)));
        monitor(report, mastership);
        Worker worker = new Worker(desired, log, driver, time, report);
        // Closed in reverse order: the meter takes a final reading once nothing else uses the
        // driver, so a planned stop loses no usage.
        closing.add(() -> driver.stop(coreOnClose));
        closing.add(() -> meter.finish(coreOnClose == VpnDriver.Core.ENDS));
        StepLoop talking = loop("session", session);
        session.onWork(talking::wake);
        StepLoop working = loop("worker", worker);
        desired.onChange(working::wake);
        Disks disks = new Disks(desired, engine);
        StepLoop keeping = loop("instances", keeper(desired, engine, restarts, disks, report));
        wake(keeping, desired, restarts);
        permits.onChange(talking::wake, keeping::wake);
        driver.onChange(working::wake);
        report.onChange(talking::wake);
        meter.onChange(talking::wake);
        working.start();
        loop("meter", meter).start();
        keeping.start();
        others(desired, names, report).forEach(StepLoop::start);
        loop("disks", disks).start();
        talking.start();
    }

    private void monitor(Report report, Mastership mastership) throws IOException {
        HostMonitor host =
                closing.add(new HostMonitor(around.directory().agent(), report, around.clock()));
        closing.add(
                new HealthServer(
                        around.directory().healthSocket(),
                        () -> health(host, mastership),
                        around.tasks()));
    }

    private NodeHealth health(HostMonitor host, Mastership mastership) {
        return new NodeHealth(
                master(),
                session.standing().why(),
                session.duplicate().orElse(""),
                mastership.store().flatMap(EtcdStore::trouble).orElse(""),
                host.alerts());
    }

    /** Wakes the container loop on changes that a user may be waiting for. */
    private void wake(StepLoop keeping, Desired desired, Restarts restarts) {
        desired.onChange(keeping::wake);
        restarts.onAsked(keeping::wake);
        around.images().onSettled(keeping::wake);
    }

    private Attendant attendant(Console console, Restarts restarts) {
        Path passing = around.directory().agent().resolve("images");
        return new Attendant(console, restarts, new ImageMaker(console, passing), around.tasks());
    }

    /** Creates the loops that depend only on the desired state. */
    private List<StepLoop> others(Desired desired, Names names, Report report) {
        List<StepLoop> others =
                List.of(
                        loop("balancers", new Balancing(desired, proxy, report)),
                        loop("networks", new Networking(desired, tunnels, names, report)));
        others.forEach(each -> desired.onChange(each::wake));
        return others;
    }

    private Talk.Self self(Links links) {
        return new Talk.Self(
                Version.text(),
                around.ids().id(),
                LocalAddresses::list,
                () ->
                        live.metrics().toBuilder()
                                .addAllLinks(links.sights())
                                .addAllInstances(gauge.read())
                                .addAllMembers(proxy.loads())
                                .build(),
                around.clock(),
                around.ids());
    }

    private DockerEngine docker(Names names) {
        Path socket = around.directory().ready().resolveSibling("podman.sock");
        if (System.getenv("COVEY_TRAIN") != null) {
            Path own = socket.resolveSibling("rehearsal.sock");
            around.tasks().execute(() -> Rehearsal.run(own, names, around.tasks(), around.clock()));
        }
        LogArchive logs =
                new LogArchive(around.directory().agent().resolve("instance-logs"), around.clock());
        loop("instance-logs", logs).start();
        return new DockerEngine(
                around.node().nodeId(), socket, names, logs, System.getenv(), around.clock());
    }

    private Haproxy haproxy(Path directory) {
        return new Haproxy(directory.resolve("balancers"), System.getenv(), around.clock());
    }

    private WireGuard wireGuard(Path directory) throws IOException {
        return new WireGuard(
                around.node().nodeId(),
                directory.resolve("tunnel.key"),
                NodePorts.tunnels(around.node().ports()),
                System.getenv().getOrDefault("PATH", ""),
                around.ids()::secret);
    }

    private VitalsReader vitals() {
        return new VitalsReader(Path.of("/proc"), around.directory().root());
    }

    private Keeper keeper(
            Desired desired, DockerEngine engine, Restarts restarts, Disks disks, Report report)
            throws IOException {
        Vitals vitals = vitals().read(around.clock().nanos());
        Capacity capacity =
                Capacity.newBuilder()
                        .setCpuMillis(Runtime.getRuntime().availableProcessors() * 1000)
                        .setMemoryBytes(vitals.memoryTotalBytes())
                        .setDiskBytes(vitals.diskTotalBytes())
                        .setBalancer(proxy.isThere())
                        .setTunnelKey(tunnels.key())
                        .build();
        loop("gauge", gauge).start();
        return new Keeper(
                desired,
                new Keeper.Ports(
                        engine,
                        around.images(),
                        () -> capacity,
                        () -> session.standing().live(),
                        restarts,
                        permits,
                        gauge,
                        disks),
                report,
                MasterBook.Shelf.file(around.directory().agent().resolve("instances")));
    }

    private Permits leashed() throws IOException {
        BootClock clock = new BootClock(Path.of("/proc/uptime"));
        return new Permits(
                clock, ProcessLeash.of(around.node().nodeId(), around.directory().root(), clock));
    }

    private StepLoop loop(String name, StepLoop.Step step) {
        return closing.add(new StepLoop(name, step, around.clock()));
    }

    /**
     * Returns the address at which the agent reaches a master on the same node: loopback, or the
     * single listen address.
     */
    private MasterBook.Own own() {
        NodeFile node = around.node();
        return new MasterBook.Own(node.nodeId(), node.within(node.ports().agents()));
    }

    private static Problem removed(String why) {
        return new Problem.Forbidden(
                "removed",
                "This node was removed from its cluster: %s Run 'covey uninstall' or join again with"
                                .formatted(why)
                        + " 'covey join --leave-current'.");
    }

    /**
     * Returns true once a master accepts this node's heartbeats, or the worker serves its saved
     * assignments.
     */
    boolean ready() {
        return session.standing().live() || (serves() && session.duplicate().isEmpty());
    }

    void stopCoreOnClose() {
        coreOnClose = VpnDriver.Core.ENDS;
    }

    /** Replaces the node's warnings from one source. */
    void warn(String source, List<String> warnings) {
        report.warnings(source, warnings);
    }

    /** Why it is not ready. */
    String why() {
        return "no master takes its heartbeats: " + session.standing().why();
    }

    /** Returns the master that accepts this node's heartbeats, or an empty string. */
    String master() {
        return session.standing().live() ? session.standing().master() : "";
    }

    /** True while the core answers. */
    boolean serves() {
        return driver.read().isPresent();
    }

    /** Returns the node's current metrics. */
    Metrics metrics() {
        return live.metrics();
    }

    @Override
    public void close() {
        closing.close();
    }
}
