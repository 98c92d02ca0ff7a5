package dev.covey.master.cluster.status;

import dev.covey.master.cluster.backups.BackupHistory;
import dev.covey.master.cluster.certificates.CertificateWarnings;
import dev.covey.master.cluster.certificates.acme.PublicOrderHistory;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.cluster.membership.RivalIncarnation;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterStatus.State;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes this cluster's overall state and warnings. Uses a single key. */
public final class ClusterController implements Controller {
    private static final String SELF = "self";
    private static final String UNREADABLE_ROWS = "Some stored rows are unreadable. See 'covey repair list'.";
    private static final Duration OFTEN = Duration.ofSeconds(5);

    private final LeaderHealth health;
    private final LinkMonitor links = new LinkMonitor();
    private final NodeWorkloads workloads;

    /** Creates the controller with the active master's quorum and clock state. */
    public ClusterController(LeaderHealth health, NodeWorkloads workloads) {
        this.health = health;
        this.workloads = workloads;
    }

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public Set<String> inputs() {
        return Stream.concat(
                        Stream.of(
                                Key.specPrefix(CoreKinds.CLUSTER),
                                Key.specPrefix(CoreKinds.NODE),
                                Key.statusPrefix(CoreKinds.NODE),
                                ObservedNode.PREFIX),
                        workloads.ask(product -> product.healthInputs().stream()))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.status(CoreKinds.CLUSTER), ControllerOutput.rows(StoreCapacity.ROW));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(SELF);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        // Of all the reports, only the first heap size is urgent: there is no limit without it.
        boolean urgent = !change.key().startsWith(ObservedNode.PREFIX)
                || (resources.view().get(StoreCapacity.ROW).isEmpty()
                        && ObservedNode.of(resources.view(), change.id())
                                .capacity()
                                .flatMap(ObservedNode.Capacity::heapBytes)
                                .isPresent());
        return urgent ? List.of(SELF) : List.of();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        return context.resources()
                .ownCluster()
                .map(cluster -> context.resources()
                        .faults()
                        .isolate(() -> plan(cluster, context))
                        .orElseGet(() -> reportOnlyUnreadableRows(cluster, context))
                        .withRequeueAfter(OFTEN))
                .orElse(ReconcilePlan.later(OFTEN));
    }

    /** The status itself needs one of the rows, so the other warnings stay as they were. */
    private static ReconcilePlan reportOnlyUnreadableRows(
            Resource<OwnClusterSpec, ClusterStatus> cluster, ReconcileContext context) {
        List<String> warnings = Stream.concat(
                        cluster.status().stream().flatMap(old -> old.warnings().stream()), Stream.of(UNREADABLE_ROWS))
                .distinct()
                .toList();
        ClusterStatus now = new ClusterStatus(State.DEGRADED, UNREADABLE_ROWS, warnings);
        TransactionBuilder builder = context.newTransaction().status(cluster.key(), now);
        emitEvents(context, builder, cluster, now, false);
        return ReconcilePlan.of(builder, UNREADABLE_ROWS);
    }

    private ReconcilePlan plan(Resource<OwnClusterSpec, ClusterStatus> cluster, ReconcileContext context) {
        List<Resource<NodeSpec, NodeStatus>> nodes = context.resources().list(CoreKinds.NODE);
        List<String> warnings = new ArrayList<>(ClusterWarnings.of(nodes, health, cluster.status()));
        List<String> known = cluster.status().map(ClusterStatus::warnings).orElse(List.of());
        warnings.addAll(links.warnings(nodes, health.metrics(), known, context.nanos()));
        // Operations change constantly, so read them without adding commit conditions.
        Resources untracked = context.untrackedResources();
        warnings.addAll(ClusterWarnings.of(BackupHistory.of(untracked), context.time()));
        warnings.addAll(ClusterWarnings.of(PublicOrderHistory.of(untracked)));
        untracked
                .faults()
                .isolate(() -> ClusterWarnings.notFinalized(nodes, untracked.view()))
                .flatMap(warning -> warning)
                .ifPresent(warnings::add);
        warnings.addAll(CertificateWarnings.all(context.untrackedView()));
        RivalIncarnation.warning(context.untrackedView(), context.time()).ifPresent(warnings::add);
        workloads.ask(product -> product.warnings(untracked).stream()).forEach(warnings::add);
        Optional<StoreCapacity> capacity = CapacityMonitor.smallest(nodes, context.untrackedView());
        capacity.flatMap(smallest -> CapacityMonitor.warning(smallest, context.untrackedView(), known))
                .ifPresent(warnings::add);
        Optional<String> unreadable = unreadableRows(untracked);
        unreadable.ifPresent(warnings::add);
        ClusterStatus now = fullDisk(nodes, context.untrackedView())
                .or(() -> unreadable)
                .map(why -> new ClusterStatus(State.DEGRADED, why, warnings))
                .orElseGet(() -> computeStatus(
                        nodes,
                        degradedNode(nodes, context.untrackedView())
                                .or(() -> workloads
                                        .ask(product -> product.degradation(untracked).stream())
                                        .findFirst()),
                        warnings));
        TransactionBuilder builder = context.newTransaction();
        builder.status(cluster.key(), now);
        if (capacity.isPresent() && !capacity.equals(StoreCapacity.of(context.view()))) {
            builder.put(capacity.get().row());
        }
        emitEvents(context, builder, cluster, now, onlyRestartingVotersAreAway(nodes));
        linkEvents(cluster.key().toString(), known, warnings).forEach(event -> context.event(builder, event));
        String why = now.why().isEmpty() ? "" : ": " + now.why();
        return ReconcilePlan.of(builder, "the cluster is " + EnumNames.of(now.state()) + why);
    }

    /** Also lists the kinds that no controller reads, such as secrets. A list that has not changed costs nothing. */
    private static Optional<String> unreadableRows(Resources resources) {
        KindCatalog.ALL.stream()
                .filter(kind -> kind.named() && !kind.has(Kind.Trait.NUMEROUS))
                .forEach(kind -> resources.list(kind.type()));
        return resources.faults().unreadable(resources.view()).stream()
                .findAny()
                .map(_ -> UNREADABLE_ROWS);
    }

    /** Returns one event for each network link that has gone down or come back, whoever is affected. */
    private List<EventSpec> linkEvents(String subject, List<String> before, List<String> now) {
        List<Integer> wereDown =
                before.stream().flatMap(text -> LinkMonitor.link(text).stream()).toList();
        List<Integer> areDown =
                now.stream().flatMap(text -> LinkMonitor.link(text).stream()).toList();
        return Stream.concat(
                        now.stream()
                                .filter(text -> LinkMonitor.link(text)
                                        .filter(link -> !wereDown.contains(link))
                                        .isPresent())
                                .map(text -> new EventSpec(Severity.ALARM, "link_down", subject, text)),
                        wereDown.stream()
                                .filter(link -> !areDown.contains(link) && links.isUp(link))
                                .map(link -> new EventSpec(
                                        Severity.NOTICE, "link_up", subject, "link%d is up again.".formatted(link))))
                .toList();
    }

    /** Names a node that holds the database and has reported that it cannot write. */
    private static Optional<String> fullDisk(List<Resource<NodeSpec, NodeStatus>> nodes, StoreView view) {
        return nodes.stream()
                .filter(node -> node.spec().mayVote() && !is(node, NodeStatus.State.LOST))
                .filter(node -> hasFullDisk(ObservedNode.of(view, node.id())))
                .findFirst()
                .map(node -> "The disk of '%s' is full.".formatted(node.name()));
    }

    /** Names a node that cannot repair something on its machine. */
    private static Optional<String> degradedNode(List<Resource<NodeSpec, NodeStatus>> nodes, StoreView view) {
        return nodes.stream()
                .filter(node -> is(node, NodeStatus.State.READY))
                .flatMap(node -> ObservedNode.of(view, node.id())
                        .degradation()
                        .map(why -> "Node '%s' is degraded. %s".formatted(node.name(), why))
                        .stream())
                .findFirst();
    }

    /** The status then still warns of the missing votes, but nobody is notified. */
    private boolean onlyRestartingVotersAreAway(List<Resource<NodeSpec, NodeStatus>> nodes) {
        QuorumView quorum = health.quorum();
        return nodes.stream()
                .filter(node -> quorum.member(node.id())
                        .filter(member -> member.votes() && !quorum.isReachable(member))
                        .isPresent())
                .allMatch(node -> is(node, NodeStatus.State.RESTARTING));
    }

    private static boolean hasFullDisk(ObservedNode node) {
        return node.alerts().stream().anyMatch(alert -> alert.cause() == HostAlert.Cause.DISK_FULL);
    }

    private static ClusterStatus computeStatus(
            List<Resource<NodeSpec, NodeStatus>> nodes, Optional<String> degradedWorkload, List<String> warnings) {
        if (warnings.stream().anyMatch(RivalIncarnation::isWarning)) {
            return new ClusterStatus(State.DEGRADED, "The cluster runs twice.", warnings);
        }
        List<String> lost = nodes.stream()
                .filter(n -> is(n, NodeStatus.State.LOST))
                .map(Resource::name)
                .sorted()
                .toList();
        if (!lost.isEmpty()) {
            String why = lost.size() == 1 ? "Node '%s' is lost." : "%2$d nodes are lost.";
            return new ClusterStatus(State.DEGRADED, why.formatted(lost.getFirst(), lost.size()), warnings);
        }
        if (nodes.stream().flatMap(n -> n.status().stream()).noneMatch(NodeStatus::hasCurrentReports)) {
            return new ClusterStatus(State.PROVISIONING, "No node is ready yet.", warnings);
        }
        if (degradedWorkload.isPresent()) {
            return new ClusterStatus(State.DEGRADED, degradedWorkload.get(), warnings);
        }
        boolean clock = warnings.stream().anyMatch(ClusterWarnings::isClock);
        return clock
                ? new ClusterStatus(State.DEGRADED, "A clock is wrong.", warnings)
                : new ClusterStatus(State.ACTIVE, "", warnings);
    }

    private static boolean is(Resource<NodeSpec, NodeStatus> node, NodeStatus.State state) {
        return node.status().filter(s -> s.state() == state).isPresent();
    }

    private static void emitEvents(
            ReconcileContext context,
            TransactionBuilder builder,
            Resource<OwnClusterSpec, ClusterStatus> cluster,
            ClusterStatus now,
            boolean plannedAbsence) {
        Optional<ClusterStatus> before = cluster.status();
        String subject = cluster.key().toString();
        if (before.filter(s -> s.state() == now.state()).isEmpty()) {
            boolean bad = now.state() == State.DEGRADED;
            Severity severity = bad ? Severity.WARNING : Severity.NOTICE;
            String text = "The cluster is %s. %s"
                    .formatted(EnumNames.of(now.state()), now.why())
                    .strip();
            context.event(builder, new EventSpec(severity, "cluster_state", subject, text));
        }
        List<String> known = before.map(ClusterStatus::warnings).orElse(List.of());
        now.warnings().stream()
                .filter(w -> !known.contains(w) && !ClusterWarnings.needsNoEvent(w))
                .filter(w -> !(plannedAbsence && FaultTolerance.isWarning(w)))
                .forEach(w -> context.event(builder, new EventSpec(severity(w), "cluster_warning", subject, w)));
    }

    private static Severity severity(String warning) {
        return ClusterWarnings.isClock(warning)
                        || RivalIncarnation.isWarning(warning)
                        || CapacityMonitor.isWarning(warning)
                        || warning.equals(UNREADABLE_ROWS)
                        || warning.startsWith(CertificateWarnings.BEGINNING)
                ? Severity.ALARM
                : Severity.WARNING;
    }
}
