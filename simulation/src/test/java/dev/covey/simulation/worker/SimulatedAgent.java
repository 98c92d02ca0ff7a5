package dev.covey.simulation.worker;

import dev.covey.agent.elastic.balancer.LoadBalancerReconciler;
import dev.covey.agent.guests.instances.BootSequence;
import dev.covey.agent.guests.instances.DiskQuotaEnforcer;
import dev.covey.agent.guests.instances.ExitInspector;
import dev.covey.agent.guests.instances.InstanceLoadSampler;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.RangeCheck;
import dev.covey.agent.guests.instances.RestartRequests;
import dev.covey.agent.guests.instances.RunRecords;
import dev.covey.agent.guests.instances.UnassignedGrace;
import dev.covey.agent.guests.watchdog.SingletonLeases;
import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateLog;
import dev.covey.agent.platform.desired.DesiredStateWriter;
import dev.covey.agent.platform.disk.AppendOnlyLog;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostLoadSampler;
import dev.covey.agent.platform.host.OomKillLog;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.agent.platform.session.MasterConnector;
import dev.covey.agent.platform.session.MasterSessionHandler;
import dev.covey.agent.platform.session.NodeRequestListener;
import dev.covey.agent.platform.session.PlannedDeparture;
import dev.covey.agent.platform.session.RoleAssignmentListener;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.agent.vpn.VpnReconciler;
import dev.covey.agent.vpn.meter.InboundLoads;
import dev.covey.agent.vpn.meter.TrafficMeter;
import dev.covey.agent.vpn.meter.UsageJournal;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.wiring.StepScheduler;
import dev.covey.model.Epoch;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.task.StepLoop;
import dev.covey.simulation.time.SimulatedProcess;
import dev.covey.simulation.trace.SimulationTrace;
import dev.covey.wire.client.MasterDialer;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The agent of one machine, for as long as its process lives. For one thread. */
public final class SimulatedAgent {

    private static final String UNDIALLED = "no master dialled yet";

    /** The share of its processors that an instance uses. It makes no cluster grow or shrink. */
    private static final double LOAD = 0.5;

    /** How long the program takes to see that it shall end. */
    private static final Duration NOTICED = Duration.ofMillis(100);

    private final SimulatedHardware body;
    private final SimulatedProcess process;
    private final Runnable end;
    private final SimulationTrace trace;
    private final MasterConnector connector;
    private final SingletonLeases leases;
    private final InstanceMarks marks;
    private final RunRecords runs;
    private final SimulatedVolumeAgent volumes;
    private final DesiredState desired = new DesiredState();
    private final StatusReporter report = new StatusReporter();
    private final List<Epoch> obeyed = new ArrayList<>();
    private final Set<String> traced = new HashSet<>();
    private Runnable reconcileInstances = () -> {};
    private Capacity capacity;
    private Optional<TrafficMeter> meter = Optional.empty();
    private MasterConnector.ConnectionStatus before = new MasterConnector.ConnectionStatus(false, "", UNDIALLED);

    /**
     * Starts an agent.
     *
     * @param roles beside a master it knows its own address; only as a worker it drives the core
     * @param listener is told what the active master wants this node to be
     * @param peers returns the agent of another machine, if it runs and can be reached
     * @param end called when the cluster has removed this node
     */
    public SimulatedAgent(
            SimulatedHardware body,
            SimulatedProcess process,
            MasterDialer dialer,
            SimulationTrace trace,
            Set<NodeRole> roles,
            RoleAssignmentListener listener,
            Function<String, Optional<SimulatedAgent>> peers,
            Runnable end) {
        this.body = body;
        this.process = process;
        this.end = end;
        this.capacity = body.containers().capacity();
        this.trace = trace;
        ClusterTimeEstimate time = new ClusterTimeEstimate(body.clock());
        UsageJournal journal = open(UsageJournal::new, "journal");
        InboundLoads metrics = new InboundLoads();
        HostLoadSampler host = new HostLoadSampler(_ -> body.core().hostMetrics());
        leases = new SingletonLeases(body.clock()::nanos, body.containers());
        marks = new InstanceMarks(body.disk().shelf("instance-marks"));
        runs = new RunRecords(
                body.disk().shelf("instance-runs"), body.containers().boot());
        MasterSessionHandler.Dependencies dependencies = new MasterSessionHandler.Dependencies(
                new MasterSessionHandler.AgentInfo(
                        FeatureLevel.latest().minVersion().toString(),
                        body.ids().id(),
                        List::of,
                        () -> withLoads(host.metrics().toBuilder()
                                .mergeFrom(metrics.metrics())
                                .build()),
                        body.clock(),
                        body.ids()),
                desired,
                report,
                journal,
                body.papers(),
                listener,
                NodeRequestListener.NONE,
                time,
                () -> leases,
                Optional.empty());
        this.connector = new MasterConnector(
                dialer, book(roles.contains(NodeRole.MASTER)), dependencies, (_, why) -> removed(why));
        DesiredStateLog log = open(opener -> new DesiredStateLog(opener, desired), "desired");
        volumes = new SimulatedVolumeAgent(
                body,
                desired,
                report,
                marks,
                new UnassignedGrace(() -> standing().live()),
                time,
                name -> peers.apply(name).map(SimulatedAgent::volumes));
        StepScheduler.StepHandle talking = process.start("session", watched(connector));
        connector.onWork(talking::wake);
        report.onChange(talking::wake);
        if (roles.contains(NodeRole.WORKER)) {
            var works = new DesiredStateWriter(desired, log, time, report)
                    .followedBy(new VpnReconciler(body.core(), time, report));
            StepScheduler.StepHandle working = process.start("worker", works);
            desired.onAnyChange(working::wake);
            StepScheduler.StepHandle keeping = process.start("instances", keeper());
            desired.onChange(process.start("volumes", volumes)::wake);
            desired.onChange(keeping::wake);
            leases.onChange(talking::wake, keeping::wake);
            reconcileInstances = keeping::wake;
            StepScheduler.StepHandle leading =
                    process.start("balancers", new LoadBalancerReconciler(desired, body.balancers(), report));
            desired.onChange(leading::wake);
            body.core().onChange(working::wake);
            startMeter(new TrafficMeter(body.core(), journal, metrics, host, report), host, talking);
        }
    }

    /** Reports that capacity, and the virtual machines and volumes of the hypervisor, until the agent ends. */
    public void equip(Capacity more, SimulatedHypervisor hypervisor) {
        capacity = more;
        body.containers().volumes().replaceByHypervisor();
        report.capacity(more);
        var _ = process.start("hypervisor", _ -> {
            report.items("hypervisor", hypervisor.statuses(desired));
            return Duration.ofMillis(100);
        });
    }

    /** A drain in a private network waits for a sample that shows no clients. */
    private Metrics withLoads(Metrics host) {
        Metrics.Builder all = host.toBuilder();
        for (String instance : body.containers().running()) {
            desired.get(InstanceReconciler.PREFIX + instance)
                    .filter(item -> item.getInstance().hasNetwork())
                    .ifPresent(_ -> all.addInstancesBuilder()
                            .setId(instance)
                            .setCpu(LOAD)
                            .setCpuDemand(LOAD));
        }
        return all.build();
    }

    private InstanceReconciler keeper() {
        return new InstanceReconciler(
                desired,
                new InstanceReconciler.Dependencies(
                        body.containers(),
                        body.containers(),
                        () -> capacity,
                        () -> connector.status().live(),
                        new RestartRequests(),
                        leases,
                        new InstanceLoadSampler(new ControlGroups(Path.of("/nowhere")), body.clock()),
                        new DiskQuotaEnforcer(desired, body.containers()),
                        new LocalBlocks(body.disk().shelf("blocks")),
                        new ExitInspector(new OomKillLog(body.clock()), runs, body.clock()::millis),
                        marks,
                        new BootSequence(),
                        () -> {},
                        RangeCheck.NONE,
                        Runnable::run),
                report,
                body.disk().shelf("instances"));
    }

    @FunctionalInterface
    private interface Opening<T> {
        T open(AppendOnlyLog.Opener opener) throws IOException;
    }

    private <T> T open(Opening<T> opening, String name) {
        try {
            return opening.open(body.disk().log(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private MasterAddressBook book(boolean master) {
        Optional<MasterAddressBook.LocalMaster> own = master
                ? Optional.of(new MasterAddressBook.LocalMaster(body.machine(), new HostPort("127.0.0.1", 8444)))
                : Optional.empty();
        return new MasterAddressBook(body.disk().shelf("masters"), body.papers(), own);
    }

    private StepLoop.Step watched(StepLoop.Step step) {
        return nanos -> {
            Duration pause = step.step(nanos);
            watch();
            return pause;
        };
    }

    private void removed(String why) {
        say("is removed: " + why);
        process.later(NOTICED, end);
    }

    private void watch() {
        Epoch epoch = desired.epoch();
        if (obeyed.isEmpty() || !obeyed.getLast().equals(epoch)) {
            obeyed.add(epoch);
        }
        MasterConnector.ConnectionStatus now = connector.status();
        if (now.equals(before)) {
            return;
        }
        boolean another = !now.why().equals(before.why());
        String left = before.master();
        before = now;
        if (now.live()) {
            traced.clear();
            say("has a session with " + now.master() + ", epoch " + epoch);
        } else if (another && traced.add(now.why())) {
            say("has no session with " + left + ": " + now.why());
        }
    }

    private void say(String what) {
        trace.say("agent of " + body.machine(), what);
    }

    /** Its work on volumes. */
    public SimulatedVolumeAgent volumes() {
        return volumes;
    }

    /** Announces a planned absence as the real program does, and runs {@code leave} when the node may go. */
    public void depart(boolean withMachine, Runnable leave) {
        var departure = new PlannedDeparture(report, () -> standing().live(), leases::isNeeded);
        await(withMachine ? departure.ofMachine(this::shutDownInstances) : departure.ofAgent(false), leave);
    }

    private void await(PlannedDeparture departure, Runnable leave) {
        process.later(NOTICED, departure.advance(body.clock()::nanos) ? leave : () -> await(departure, leave));
    }

    private void shutDownInstances() {
        body.containers().running().forEach(runs::shutDown);
        body.containers().running().forEach(instance -> body.containers().stop(instance, 0));
        reconcileInstances.run();
        volumes.replicateAll();
    }

    /** Takes the last reading before a planned end. */
    public void finish() {
        meter.ifPresent(m -> m.finish(true));
    }

    /** How its session stands. */
    public MasterConnector.ConnectionStatus standing() {
        return connector.status();
    }

    /** The epochs that it obeyed, in order. */
    public List<Epoch> obeyed() {
        return List.copyOf(obeyed);
    }

    private void startMeter(TrafficMeter reading, HostLoadSampler host, StepScheduler.StepHandle talking) {
        reading.onChange(talking::wake);
        process.start("meter", now -> {
            Duration _ = host.step(now);
            return reading.step(now);
        });
        meter = Optional.of(reading);
    }
}
