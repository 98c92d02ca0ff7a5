package dev.covey.node.agent;

import dev.covey.agent.guests.archives.ArchiveTasks;
import dev.covey.agent.guests.docker.ContainerMigration;
import dev.covey.agent.guests.docker.ContainerUsage;
import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.guests.docker.EngineChoice;
import dev.covey.agent.guests.docker.LogCollector;
import dev.covey.agent.guests.docker.RuntimeFilesGuard;
import dev.covey.agent.guests.egress.GuestEgressFilter;
import dev.covey.agent.guests.instances.AssignmentHistory;
import dev.covey.agent.guests.instances.BootSequence;
import dev.covey.agent.guests.instances.DiskPressureGuard;
import dev.covey.agent.guests.instances.DiskQuotaEnforcer;
import dev.covey.agent.guests.instances.ExitInspector;
import dev.covey.agent.guests.instances.HostShutdown;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceLoadSampler;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.InstanceOperations;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.InstanceTasks;
import dev.covey.agent.guests.instances.MachineConsoles;
import dev.covey.agent.guests.instances.RangeCheck;
import dev.covey.agent.guests.instances.RestartRequests;
import dev.covey.agent.guests.instances.RunRecords;
import dev.covey.agent.guests.instances.StandbyImages;
import dev.covey.agent.guests.instances.UnassignedGrace;
import dev.covey.agent.guests.logs.LogSearchTask;
import dev.covey.agent.guests.migration.MigrationEngine;
import dev.covey.agent.guests.migration.MigrationReceiver;
import dev.covey.agent.guests.migration.MigrationSender;
import dev.covey.agent.guests.network.MemberPortGuard;
import dev.covey.agent.guests.network.NameServers;
import dev.covey.agent.guests.network.NetworkGroupFilter;
import dev.covey.agent.guests.network.NetworkGuard;
import dev.covey.agent.guests.network.NetworkReconciler;
import dev.covey.agent.guests.network.ServiceReconciler;
import dev.covey.agent.guests.network.wireguard.WireGuardDriver;
import dev.covey.agent.guests.qemu.MachineMigration;
import dev.covey.agent.guests.qemu.MachineOperations;
import dev.covey.agent.guests.transfer.TransferClient;
import dev.covey.agent.guests.transfer.TransferServer;
import dev.covey.agent.guests.volumes.PoolMonitor;
import dev.covey.agent.guests.volumes.PoolMountOrder;
import dev.covey.agent.guests.volumes.RecentStart;
import dev.covey.agent.guests.volumes.ReplicaReceiver;
import dev.covey.agent.guests.volumes.RootDiskExporter;
import dev.covey.agent.guests.volumes.ShutdownNotices;
import dev.covey.agent.guests.volumes.VolumeReconciler;
import dev.covey.agent.guests.volumes.VolumeReplicator;
import dev.covey.agent.guests.volumes.VolumeSpaceMonitor;
import dev.covey.agent.guests.volumes.VolumeTasks;
import dev.covey.agent.guests.watchdog.ProcessWatchdog;
import dev.covey.agent.guests.watchdog.SingletonLeases;
import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.BootClock;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostNetworks;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.MachineBoot;
import dev.covey.agent.platform.host.OomKillLog;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.session.LeaseRenewal;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.node.context.NodeContext;
import dev.covey.node.context.NodeImageStore;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.runtime.process.JavaCommand;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.Deadline;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.NetworkAttachmentItem;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Containers and virtual machines on a worker: both engines, their volumes, networks, migrations and replication.
 * Closing it stops none of the instances.
 */
public final class GuestComponent implements AgentProduct {

    /** How long the volumes' last replication may delay a shutdown. */
    private static final Duration LAST_REPLICATION = Duration.ofMinutes(2);

    private static final Duration LAST_REPORT = Duration.ofSeconds(3);
    private static final Duration ENGINE_CHECK = Duration.ofSeconds(30);

    private final NodeContext context;
    private final DesiredState desired;
    private final StatusReporter report;
    private final HostState host;
    private final CloseStack stack = new CloseStack();
    private final List<StepLoop> reconcilers = new CopyOnWriteArrayList<>();
    private final RestartRequests restarts = new RestartRequests();
    private final GuestEngines engines;
    private final InstanceMarks marks;
    private final ExitInspector exits;
    private final InstanceLoadSampler sampler;
    private final TransferClient transfers;
    private final VolumeReplicator replicator;
    private final ShutdownNotices notices;
    private final SingletonLeases leases;
    private final WireGuardDriver tunnels;
    private final NameServers nameServers;
    private final ServiceReconciler services;
    private final Map<NodeRequest.TaskCase, NodeTask> tasks;

    GuestComponent(AgentCore core) throws IOException {
        context = core.node();
        desired = core.desired();
        report = core.report();
        host = core.host();
        ClusterTimeEstimate time = context.clusterTime();
        BootClock boot = new BootClock(Path.of("/proc/uptime"));
        leases = new SingletonLeases(
                boot,
                ProcessWatchdog.of(
                        context.node().nodeId(),
                        context.directory().root(),
                        boot,
                        JavaCommand.of(
                                LeaseStandIn.class, context.directory().root().toString())));
        tunnels = GuestEngines.tunnels(context.directory(), context.node(), host, context.ids());
        engines = GuestEngines.of(
                context.directory(), context.node(), host, context.clock(), context.ids(), context.tasks());
        var runs = new RunRecords(memory("instance-runs"), MachineBoot.id());
        exits = new ExitInspector(new OomKillLog(context.clock()), runs, time::millis);
        marks = new InstanceMarks(memory("instance-marks"));
        sampler = new InstanceLoadSampler(new ControlGroups(Path.of("/sys/fs/cgroup")), context.clock());
        transfers = new TransferClient(node -> tls(ExpectedPeer.node(node)), context.clock());
        replicator =
                new VolumeReplicator(desired, engines.volumes(), transfers::open, context.clock(), context.tasks());
        notices = new ShutdownNotices(desired, transfers::open, context.clock(), context.tasks());
        tasks = createTasks();
        leases.onChange(core.loops().session(), this::wake);
        Predicate<String> ownDevices = BridgeNames.ofNetworks(context.node().nodeId());
        var networks = new NetworkGuard(
                () -> HostNetworks.read(ownDevices), core.masters()::list, core.connected(), context.clock());
        nameServers = new NameServers(
                context.node().nodeId(), NodePorts.nameServers(context.node().ports()), desired, host, report);
        services = new ServiceReconciler(context.node().nodeId(), desired, host, networks, report);
        startInstances(core.capacity(), core.connected(), networks);
        startNetworks(networks);
    }

    private void startNetworks(NetworkGuard guard) {
        String node = context.node().nodeId();
        Path engine = context.directory().guests().resolve(DockerEngine.ENGINE_RECORD);
        var memberPorts = new MemberPortGuard(
                node, desired, host, report, () -> EngineChoice.mayProxyPorts(engine, System.getenv()));
        for (StepLoop each : List.of(
                loop("member-ports", memberPorts),
                loop("name-servers", nameServers),
                loop("services", services),
                loop("network-groups", new NetworkGroupFilter(node, desired, host, guard, report)),
                loop("networks", new NetworkReconciler(desired, tunnels, engines.names(), guard, report)))) {
            desired.onChange(each::wake);
            each.start();
        }
    }

    @Override
    public void addTo(Metrics.Builder metrics) {
        metrics.addAllInstances(sampler.read()).addAllSilentPeers(tunnels.silentPeers());
    }

    @Override
    public void addTo(Capacity.Builder capacity) {
        capacity.setContainers(engines.docker().isUsable())
                .setWatchdog(leases.watchdog().isAvailable())
                .setArchitecture(DockerEngine.ARCHITECTURE)
                .setTunnelKey(tunnels.key());
        engines.qemu().capacity().ifPresent(capacity::setMachines);
    }

    @Override
    public List<String> working() {
        CompletableFuture<Boolean> answers = new CompletableFuture<>();
        context.tasks().executeHeavy(() -> answers.complete(containerEngineAnswers()));
        boolean containers;
        try (var _ = new Deadline(ENGINE_CHECK, () -> answers.complete(false))) {
            containers = answers.join();
        }
        return Stream.concat(
                        Stream.of("containers").filter(_ -> containers),
                        engines.qemu().capacity().stream().map(_ -> "virtual machines"))
                .toList();
    }

    private boolean containerEngineAnswers() {
        try {
            var _ = engines.docker().containers();
            return true;
        } catch (InstanceException _) {
            return false;
        }
    }

    @Override
    public Optional<LeaseRenewal> leases() {
        return Optional.of(leases);
    }

    @Override
    public Map<NodeRequest.TaskCase, NodeTask> tasks() {
        return tasks;
    }

    /** Returns the tasks with which a master opens the cluster's repository, without starting any engine. */
    static Map<NodeRequest.TaskCase, NodeTask> repositoryTasks(NodeContext context) {
        Path archives = context.directory().agent().resolve("archives");
        return new ArchiveTasks(Optional.empty(), archives, HostPrograms.system(), context.tasks(), context.clock())
                .all();
    }

    /** Returns the tasks for the masters' requests about instances and volumes. */
    private Map<NodeRequest.TaskCase, NodeTask> createTasks() {
        InstanceOperations containers = engines.docker().operations(context.tasks());
        HostPrograms programs = HostPrograms.system();
        Path archives = context.directory().guests().resolve("archives");
        InstanceOperations machines = new MachineOperations(
                engines.qemu(), new RootDiskExporter(desired, engines.volumes(), programs, archives.resolve("work")));
        Map<NodeRequest.TaskCase, NodeTask> all = new EnumMap<>(NodeRequest.TaskCase.class);
        all.putAll(new InstanceTasks(
                        desired,
                        id -> engines.qemu().has(id) ? machines : containers,
                        restarts,
                        context.directory().agent().resolve("images"))
                .all());
        all.putAll(new ArchiveTasks(
                        Optional.of(new ArchiveTasks.LocalGuests(desired, engines.volumes(), engines.docker())),
                        archives,
                        programs,
                        context.tasks(),
                        context.clock())
                .all());
        all.putAll(new VolumeTasks(desired, engines.volumes(), replicator).all());
        all.putAll(engines.docker().composeTasks(desired).all());
        all.put(NodeRequest.TaskCase.SEARCH_LOGS, new LogSearchTask(engines.logs()));
        all.put(NodeRequest.TaskCase.OPEN_CONSOLE, new MachineConsoles(engines.qemu()::connect, context.tasks()));
        all.put(
                NodeRequest.TaskCase.MIGRATION,
                new MigrationSender(
                        desired,
                        this::migrationEngine,
                        marks,
                        exits.runs(),
                        engines.volumes(),
                        replicator,
                        transfers::open,
                        context.clock(),
                        context.tasks(),
                        this::wake));
        return all;
    }

    private void startInstances(Supplier<Capacity> capacity, BooleanSupplier connected, NetworkGuard networks) {
        RangeCheck ranges = rangeCheck(networks);
        context.tasks().executeHeavy(exits.oomKills()::follow);
        engines.storage().mounts().recover();
        DiskQuotaEnforcer disks = new DiskQuotaEnforcer(desired, engines.docker());
        LocalBlocks blocks = context.directory().blocks();
        startDiskGuards(blocks);
        BootSequence boot = new BootSequence();
        GuestEgressFilter egress = new GuestEgressFilter(context.node().nodeId(), desired, host, report);
        StepLoop filter = loop("guest-egress", egress);
        desired.onChange(filter::wake);
        for (InstanceEngine engine : List.of(engines.docker(), engines.qemu())) {
            boolean containers = engine.workload() == InstanceEngine.Workload.CONTAINERS;
            var dependencies = new InstanceReconciler.Dependencies(
                    engine,
                    context.images()
                            .fetcher(containers ? NodeImageStore.User.CONTAINERS : NodeImageStore.User.MACHINES),
                    capacity,
                    connected,
                    restarts,
                    leases,
                    sampler,
                    disks,
                    blocks,
                    exits,
                    marks,
                    boot,
                    () -> {
                        egress.beforeStart();
                        var _ = nameServers.reconcile();
                    },
                    ranges,
                    context.tasks()::executeHeavy);
            String name = containers ? "instances" : "machines";
            var instances = new InstanceReconciler(desired, dependencies, report, memory(name));
            reconcilers.add(loop(name, now -> {
                // A load balancer must have its port back before the instance behind it is stopped.
                var _ = services.step(now);
                return instances.step(now);
            }));
        }
        VolumeReconciler volumes = volumeReconciler(connected);
        StepLoop pools = loop("pools", new PoolMonitor(desired, engines.volumes(), report));
        StepLoop space = loop("volume-space", new VolumeSpaceMonitor(desired, engines.volumes()));
        volumes.onChange(() -> {
            space.wake();
            pools.wake();
            wake();
        });
        reconcilers.add(loop("volumes", volumes));
        reconcilers.add(loop("transfers", stack.add(transferServer(ranges))));
        StepLoop standby = loop(
                "standby-images",
                new StandbyImages(desired, engines.docker(), context.images().fetcher(NodeImageStore.User.STANDBY)));
        desired.onChange(standby::wake);
        desired.onChange(this::wake);
        restarts.onRequested(this::wake);
        context.images().onSettled(this::wake);

        reconcilers.forEach(StepLoop::start);
        Stream.of(
                        filter,
                        loop("gauge", sampler),
                        loop("memory-pool", engines.docker().memoryPool()),
                        loop("disks", disks),
                        pools,
                        space,
                        standby)
                .forEach(StepLoop::start);
        startLogs();
    }

    private VolumeReconciler volumeReconciler(BooleanSupplier connected) {
        return new VolumeReconciler(
                desired,
                engines.volumes(),
                replicator,
                context.clusterTime()::millis,
                new RecentStart(context.clock().millis(), context.clock().nanos()),
                context.images().fetcher(NodeImageStore.User.VOLUMES),
                report,
                new AssignmentHistory(memory("volumes")),
                new UnassignedGrace(connected),
                context.tasks()::executeHeavy);
    }

    private void startLogs() {
        LogCollector collector = engines.docker().logCollector();
        StepLoop copying = loop("log-collector", collector);
        collector.onChange(copying::wake);
        copying.start();
        loop("instance-logs", engines.logs()).start();
    }

    private void startDiskGuards(LocalBlocks blocks) {
        ContainerUsage usage = engines.docker().usage();
        for (StepLoop guard : List.of(
                loop(
                        "disk-pressure",
                        new DiskPressureGuard(desired, usage, GuestEngines.ballast(context.directory()), blocks)),
                loop("pool-mounts", new PoolMountOrder(desired, host.programs())),
                loop("runtime-files", new RuntimeFilesGuard(desired, usage, blocks)))) {
            desired.onChange(guard::wake);
            guard.start();
        }
    }

    @Override
    public void beginShutdown() {
        notices.announce();
    }

    /** Shuts the instances down, sends their last writes to the replicas, and waits for those of others. Blocks. */
    @Override
    public List<String> shutDown() {
        List<String> unstopped = new HostShutdown(
                        desired,
                        one -> one.hasMachine() ? engines.qemu() : engines.docker(),
                        marks,
                        exits.runs(),
                        context.tasks(),
                        context.clock())
                .run();
        wake();
        // The masters take the report of the stop for the end of the writes, so the replicas must be later than that.
        long start = context.clock().nanos();
        while (mastersSeeRunningInstances() && context.clock().since(start).compareTo(LAST_REPORT) < 0) {
            TaskRunner.pause(Duration.ofMillis(20));
        }
        List<String> failures = replicator.sendAll(LAST_REPLICATION);
        notices.finish();
        return Stream.concat(failures.stream(), unstopped.stream()).toList();
    }

    private boolean mastersSeeRunningInstances() {
        return report.unacknowledged().isPresent()
                || report.current().getItemsList().stream()
                        .anyMatch(item -> item.getKey().startsWith(InstanceReconciler.PREFIX)
                                && item.getState() == ItemStatus.State.ACTIVE);
    }

    @Override
    public void wake() {
        reconcilers.forEach(StepLoop::wake);
    }

    private MigrationEngine migrationEngine(InstanceItem instance) {
        return instance.hasMachine()
                ? new MachineMigration(engines.qemu(), context.images().fetcher(NodeImageStore.User.MACHINES))
                : new ContainerMigration(engines.docker(), engines.volumes(), context.clock());
    }

    private static RangeCheck rangeCheck(NetworkGuard guard) {
        return new RangeCheck() {
            @Override
            public void admit(NetworkAttachmentItem network) throws InstanceException {
                Optional<String> objection = guard.objection(network.getRange());
                if (objection.isPresent()) {
                    throw new InstanceException(objection.get());
                }
            }

            @Override
            public boolean isUndone(String range) {
                return guard.isUndone(range);
            }
        };
    }

    private TransferServer transferServer(RangeCheck ranges) {
        MigrationReceiver migrations = new MigrationReceiver(
                desired, this::migrationEngine, marks, engines.volumes(), ranges, context.clock(), this::wake);
        var replicas = new ReplicaReceiver(desired, engines.volumes(), context.clusterTime()::millis);
        return new TransferServer(
                new InetSocketAddress(
                        context.node().listen(),
                        NodePorts.transfers(context.node().ports())),
                () -> tls(ExpectedPeer.any()),
                () -> !desired.withPrefixes(InstanceReconciler.HELD_PREFIX, VolumeReconciler.REPLICA_PREFIX)
                        .items()
                        .isEmpty(),
                (node, request, channel) -> {
                    switch (request.getPurpose()) {
                        case REPLICA -> {
                            replicas.receive(node, request, channel);
                            wake();
                        }
                        case REPLICA_SNAPSHOT -> replicas.receiveSnapshot(node, request, channel);
                        case REPLICA_CHECK -> replicas.check(node, request, channel);
                        case SHUTDOWN_NOTICE -> notices.receive(node, channel);
                        default -> migrations.serve(node, request, channel);
                    }
                },
                report,
                context.tasks());
    }

    /** A worker has no list of members. Its assignments name the one node that it may talk to. */
    private SSLContext tls(ExpectedPeer peer) {
        return TlsContexts.context(
                ReloadingKeyManager.ofNode(context.store().member()),
                new MemberTrustManager(
                        context.store()::authorities,
                        _ -> MemberPolicy.allowed(),
                        peer,
                        TrustEvents.none(),
                        context.clock()));
    }

    private MasterAddressBook.TextStorage memory(String name) {
        return MasterAddressBook.TextStorage.file(context.directory().agent().resolve(name));
    }

    private StepLoop loop(String name, StepLoop.Step step) {
        return stack.add(new StepLoop(name, step, context.clock()));
    }

    @Override
    public void close() {
        stack.close();
    }
}
