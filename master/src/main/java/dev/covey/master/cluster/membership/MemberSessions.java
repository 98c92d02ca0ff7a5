package dev.covey.master.cluster.membership;

import dev.covey.master.platform.claims.HostUsage;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.ReportAlarms;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.wire.v1.AbsenceKind;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.HostUsageReport;
import dev.covey.wire.v1.MachineCapacity;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.StatusReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells each node its role, and stores what it reports about itself. For the dispatcher's thread. */
public final class MemberSessions implements DispatchFeature {
    /** More than any server has: 8,192 processors and 128 TiB of memory. Network disks may report any size. */
    private static final int MAX_CPU_MILLIS = 8192 * 1000;

    private static final long MAX_MEMORY_BYTES = 128L << 40;

    private final DispatchContext context;
    private final ReportAlarms alarms;
    private final RoleAssignmentSender roles;
    private final AlertEvents alerts;

    /**
     * Creates the feature for one leader term.
     *
     * @param group whether a node may still be a Raft member
     */
    public MemberSessions(DispatchContext context, Predicate<String> group) {
        this.context = context;
        this.alarms = new ReportAlarms(context, "capacity_implausible");
        this.roles = new RoleAssignmentSender(context, group);
        this.alerts = new AlertEvents(context);
    }

    @Override
    public List<String> watched() {
        return List.of(Key.specPrefix(CoreKinds.NODE), Key.statusPrefix(CoreKinds.NODE));
    }

    @Override
    public void itemsLoaded(Resources resources) {
        Set<String> nodes = Set.copyOf(resources.view().ids(CoreKinds.NODE));
        Stream.of(ObservedNode.PREFIX, HostUsage.PREFIX)
                .flatMap(prefix -> resources.view().list(prefix).stream())
                .filter(row -> !nodes.contains(row.id()))
                .forEach(row -> context.reports().write(new RowMutation.Delete(row.key())));
    }

    @Override
    public void nodeDeleted(String node) {
        context.reports().write(new RowMutation.Delete(ObservedNode.row(node)));
        context.reports().write(new RowMutation.Delete(ObservedAddresses.row(node)));
        context.reports().write(new RowMutation.Delete(HostUsage.PREFIX + node));
    }

    @Override
    public void opened(AgentSession session, Register register) {
        roles.send(session);
        ObservedNode before = ObservedNode.of(context.dependencies().store().view(), session.node());
        session.setAlerts(before.alerts());
        registration(session).version = register.getVersion();
        context.reports().write(before.withVersion(register.getVersion()).put(session.node()));
    }

    @Override
    public void received(AgentSession session, FromAgent message) {
        if (!message.hasReport()) {
            return;
        }
        StatusReport report = message.getReport();
        alerts.update(session, report);
        if (report.hasUsage()) {
            context.reports().write(usage(report.getUsage()).put(session.node()));
        }
        Optional<ObservedNode.Capacity> capacity = capacity(report);
        if (!capacity.map(MemberSessions::isPlausible).orElse(true)) {
            alarms.raise(
                    session.node(), "a capacity that no server has, so it gets no new instances or load balancers");
            capacity = Optional.empty();
        }
        context.reports()
                .write(new ObservedNode(
                                registration(session).version,
                                report.getWarningsList(),
                                capacity,
                                session.alerts(),
                                absence(report),
                                Optional.of(report.getRebootReason()).filter(why -> !why.isEmpty()))
                        .put(session.node()));
    }

    private static HostUsage usage(HostUsageReport report) {
        return new HostUsage(
                new TreeMap<>(report.getListenersMap())
                        .entrySet().stream()
                                .map(each -> new HostUsage.Listener(each.getKey(), each.getValue()))
                                .toList(),
                report.getNetworksList(),
                report.getAddressesList(),
                report.getUnreleasedMap());
    }

    private static Optional<PlannedAbsence> absence(StatusReport report) {
        return Stream.of(PlannedAbsence.values())
                .filter(each -> each.name().equals(report.getAbsence().name()))
                .findFirst();
    }

    /** Confirms an announcement once the node's status shows it, because that is what controllers act on. */
    @Override
    public void answer(AgentSession session, Heartbeat heartbeat, HeartbeatSeen.Builder answer) {
        context.member(session.node())
                .flatMap(Resource::status)
                .flatMap(NodeStatus::absence)
                .ifPresent(absence -> answer.setAbsence(AbsenceKind.valueOf(absence.name())));
    }

    @Override
    public void everySecond() {
        roles.sendChanges();
    }

    private static Registration registration(AgentSession session) {
        return session.attachment(Registration.class, Registration::new);
    }

    /** What an agent said when it connected. Its first report can arrive before the store has that. */
    private static final class Registration {
        String version = "";
    }

    private static boolean isPlausible(ObservedNode.Capacity capacity) {
        return capacity.cpuMillis() >= 0
                && capacity.cpuMillis() <= MAX_CPU_MILLIS
                && capacity.memoryBytes() >= 0
                && capacity.memoryBytes() <= MAX_MEMORY_BYTES
                && capacity.diskBytes() >= 0;
    }

    private static Optional<ObservedNode.Capacity> capacity(StatusReport report) {
        Capacity said = report.getCapacity();
        return report.hasCapacity()
                ? Optional.of(new ObservedNode.Capacity(
                        said.getCpuMillis(),
                        said.getMemoryBytes(),
                        said.getDiskBytes(),
                        said.getContainers(),
                        said.getWatchdog(),
                        said.getBalancer(),
                        said.getTunnelKey(),
                        Optional.of(said.getMachines())
                                .filter(_ -> said.hasMachines())
                                .map(machines -> new ObservedNode.Machines(
                                        machines.getAccelerator(),
                                        machines.getVersion(),
                                        machines.getCpuModel(),
                                        machines.getUefi(),
                                        machines.getBridgesList(),
                                        processor(machines))),
                        Optional.of(said.getHeapBytes()).filter(heap -> heap > 0),
                        Optional.of(said.getArchitecture()).filter(name -> name.matches("amd64|arm64"))))
                : Optional.empty();
    }

    private static Optional<ObservedNode.GuestProcessor> processor(MachineCapacity said) {
        return Optional.of(new ObservedNode.GuestProcessor(said.getCpuVendor(), said.getCpuProtectionsList()))
                .filter(processor -> !processor.vendor().isEmpty());
    }
}
