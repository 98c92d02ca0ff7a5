package dev.covey.master.cluster.status;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.health.ConditionTracker;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the rules of health, stores the conditions with their events, and derives the cluster's state from them. Uses
 * a single key.
 */
public final class HealthController implements Controller {
    private static final Logger LOG = LoggerFactory.getLogger(HealthController.class);
    private static final String SELF = "self";
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration WHILE_WAITING = Duration.ofSeconds(2);
    private static final int MAX_CHANGES = 40;
    private static final int MAX_WARNINGS = 20;

    /** A rule that cannot look must not leave the cluster green. */
    private static final ConditionType RULE_FAILED = ConditionType.lasting("health_unknown", Impact.FAULT);

    private final List<HealthRule> rules;
    private final ClusterMetrics metrics;
    private final ConditionTracker tracker = new ConditionTracker();

    /** Creates the controller for one leader term. A rule comes after those whose findings can explain its own. */
    public HealthController(List<HealthRule> rules, ClusterMetrics metrics) {
        this.rules = rules;
        this.metrics = metrics;
    }

    @Override
    public String name() {
        return "health";
    }

    /** Changes of anything else are too many to look at each, and show at the next pass. */
    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.CLUSTER),
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.NODE),
                ObservedNode.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.status(CoreKinds.CLUSTER),
                ControllerOutput.rows(StoredCondition.PREFIX),
                ControllerOutput.rows(StoreCapacity.ROW));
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

    /** It reads nearly everything, so its transactions rest only on the rows that they change. */
    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        return resources
                .ownCluster()
                .map(cluster -> plan(cluster, resources, context))
                .orElse(ReconcilePlan.later(INTERVAL));
    }

    private ReconcilePlan plan(
            Resource<OwnClusterSpec, ClusterStatus> cluster, Resources resources, ReconcileContext context) {
        ConditionTracker.Outcome outcome = tracker.track(
                resources, findings(cluster, new HealthContext(resources, metrics, context.time())), context.time());
        TransactionBuilder builder = new TransactionBuilder(resources.view());
        boolean more = store(outcome, resources, context, builder);
        List<Resource<NodeSpec, NodeStatus>> nodes = resources.list(CoreKinds.NODE);
        ClusterStatus status = status(nodes, outcome.conditions());
        builder.status(cluster.key(), status);
        String text = "The cluster is %s. %s"
                .formatted(EnumNames.of(status.state()), status.why())
                .strip();
        if (cluster.status().filter(old -> old.state() == status.state()).isEmpty()) {
            context.event(
                    builder,
                    new EventSpec(
                            EventSpec.Severity.NOTICE,
                            "cluster_state",
                            cluster.key().toString(),
                            text));
        }
        resources
                .faults()
                .isolate(() -> CapacityMonitor.smallest(nodes, resources.view())
                        .filter(capacity -> !StoreCapacity.of(context.view()).equals(Optional.of(capacity))))
                .flatMap(capacity -> capacity)
                .ifPresent(capacity -> builder.put(capacity.row()));
        return ReconcilePlan.of(builder, text)
                .withRequeueAfter(more ? Duration.ofMillis(1) : outcome.waiting() ? WHILE_WAITING : INTERVAL);
    }

    private List<HealthFinding> findings(Resource<?, ?> cluster, HealthContext context) {
        List<HealthFinding> findings = new ArrayList<>();
        for (HealthRule rule : rules) {
            try {
                context.resources()
                        .faults()
                        .isolate(() -> rule.findings().apply(context).toList())
                        .ifPresent(findings::addAll);
            } catch (RuntimeException e) {
                LOG.error("cannot check the health of {}", rule.kind().plural(), e);
                findings.add(RULE_FAILED
                        .on(
                                cluster,
                                "Covey cannot check the health of %s."
                                        .formatted(rule.kind().plural()))
                        .withRemedy("The active master's log has the error. Please report it."));
            }
        }
        ClusterHealthRules.unreadableRows(cluster, context.resources()).ifPresent(findings::add);
        return findings;
    }

    /** Adds the changed conditions, each with its event. Returns whether some did not fit. */
    private static boolean store(
            ConditionTracker.Outcome outcome,
            Resources resources,
            ReconcileContext context,
            TransactionBuilder builder) {
        Map<String, StoredCondition> before = StoredCondition.read(resources, StoredCondition.PREFIX);
        List<String> changed = Stream.concat(
                        outcome.rows().keySet().stream()
                                .filter(row -> !Objects.equals(
                                        before.get(row), outcome.rows().get(row))),
                        resources.view().list(StoredCondition.PREFIX).stream()
                                .map(StoreRow::key)
                                .filter(row -> !outcome.rows().containsKey(row)))
                .toList();
        for (String row : changed.subList(0, Math.min(changed.size(), MAX_CHANGES))) {
            builder.expect(
                    row, resources.view().get(row).map(StoreRow::modRevision).orElse(0L));
            Optional.ofNullable(outcome.rows().get(row))
                    .ifPresentOrElse(condition -> builder.put(row, condition), () -> builder.delete(row));
            Optional.ofNullable(outcome.events().get(row)).ifPresent(event -> context.event(builder, event));
        }
        return changed.size() > MAX_CHANGES;
    }

    private static ClusterStatus status(List<Resource<NodeSpec, NodeStatus>> nodes, List<HealthCondition> conditions) {
        List<HealthCondition> faults = conditions.stream()
                .filter(each -> each.impact() == Impact.FAULT)
                .toList();
        List<String> warnings = conditions.stream()
                .filter(each -> each.impact() != Impact.FAULT && !each.type().equals(NodeHealthRule.WARNING.code()))
                .map(HealthCondition::text)
                .limit(MAX_WARNINGS)
                .toList();
        if (!faults.isEmpty()) {
            String more = faults.size() > 1
                    ? " There %s."
                            .formatted(
                                    faults.size() > 2
                                            ? "are %d more faults".formatted(faults.size() - 1)
                                            : "is 1 more fault")
                    : "";
            return new ClusterStatus(
                    ClusterStatus.State.DEGRADED, faults.getFirst().text() + more, warnings);
        }
        return nodes.stream().flatMap(node -> node.status().stream()).anyMatch(NodeStatus::hasCurrentReports)
                ? new ClusterStatus(ClusterStatus.State.ACTIVE, "", warnings)
                : new ClusterStatus(ClusterStatus.State.PROVISIONING, "No node is ready yet.", warnings);
    }
}
