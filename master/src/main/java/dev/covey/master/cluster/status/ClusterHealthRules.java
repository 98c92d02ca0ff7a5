package dev.covey.master.cluster.status;

import dev.covey.master.cluster.addresses.HeldAddress;
import dev.covey.master.cluster.addresses.PublishedName;
import dev.covey.master.cluster.backups.BackupHistory;
import dev.covey.master.cluster.certificates.CertificateWarnings;
import dev.covey.master.cluster.certificates.acme.PublicOrderHistory;
import dev.covey.master.cluster.membership.RivalIncarnation;
import dev.covey.master.cluster.notifications.NotificationHealthRule;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.Epoch;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** What can be wrong with the cluster itself. */
public final class ClusterHealthRules {
    private static final ConditionType UNREADABLE_ROWS = ConditionType.of("unreadable_rows", Impact.FAULT);
    private static final ConditionType RUNS_TWICE = ConditionType.of("cluster_runs_twice", Impact.FAULT);
    private static final ConditionType VIRTUAL_IP = ConditionType.of("virtual_ip", Impact.FAULT);
    private static final ConditionType DNS_NAME = ConditionType.of("dns_name", Impact.WARNING);
    private static final ConditionType CERTIFICATE = ConditionType.of("certificate_expiring", Impact.URGENT);
    private static final ConditionType ORDER_FAILED = ConditionType.of("certificate_order_failed", Impact.WARNING);
    private static final ConditionType BACKUP_FAILED = ConditionType.of("backup_failed", Impact.WARNING);
    private static final ConditionType BACKUP_OVERDUE = ConditionType.of("backup_overdue", Impact.WARNING);
    private static final ConditionType NOT_FINALIZED = ConditionType.of("upgrade_not_finalized", Impact.WARNING);

    private ClusterHealthRules() {}

    /** Returns the rules for one leader term. Each is one of its own, so that a damaged row stops only that. */
    public static Stream<HealthRule> all(LeaderHealth leader) {
        return Stream.<BiFunction<Resource<OwnClusterSpec, ClusterStatus>, HealthContext, Stream<HealthFinding>>>of(
                        new QuorumHealthRule(leader)::inspect,
                        new LinkMonitor(leader)::inspect,
                        CapacityMonitor::inspect,
                        ClusterHealthRules::rival,
                        ClusterHealthRules::addresses,
                        ClusterHealthRules::certificates,
                        ClusterHealthRules::backups,
                        ClusterHealthRules::upgrade,
                        NotificationHealthRule::ofCluster)
                .map(inspect -> HealthRule.forEach(CoreKinds.OWN_CLUSTER, inspect));
    }

    /** Also lists the kinds that no controller reads, such as secrets. A list that has not changed costs nothing. */
    static Optional<HealthFinding> unreadableRows(Resource<?, ?> cluster, Resources resources) {
        KindCatalog.ALL.stream()
                .filter(kind -> kind.named() && !kind.has(Kind.Trait.NUMEROUS))
                .forEach(kind -> resources.list(kind.type()));
        return resources.faults().unreadable(resources.view()).stream()
                .filter(fault -> !fault.row().key().startsWith(StoredCondition.PREFIX))
                .findFirst()
                .map(fault -> UNREADABLE_ROWS
                        .on(cluster, "Some stored rows are unreadable.")
                        .because(KindCatalog.keyOfRow(fault.row().key())
                                .flatMap(key -> resources
                                        .indexedName(key)
                                        .map(name -> "One is that of %s '%s'."
                                                .formatted(key.kind().word(), name)))
                                .orElse(""))
                        .withRemedy("See 'covey repair list'."));
    }

    private static Stream<HealthFinding> rival(Resource<?, ?> cluster, HealthContext context) {
        StoreView view = context.resources().view();
        return RivalIncarnation.current(view, context.time()).stream()
                .map(
                        rival -> RUNS_TWICE
                                .on(cluster, "The cluster runs twice.")
                                .because("This cluster also runs elsewhere: this is epoch %s, but '%s' is in epoch %s."
                                        .formatted(
                                                Epoch.name(view.incarnation()),
                                                rival.node(),
                                                Epoch.name(rival.incarnation())))
                                .withRemedy(
                                        "Stop the masters of the one that you do not want, then run 'covey reconnect HOST' on its workers."));
    }

    private static Stream<HealthFinding> addresses(Resource<?, ?> cluster, HealthContext context) {
        StoreView view = context.resources().view();
        return Stream.concat(
                HeldAddress.of(view).filter(held -> !held.problem().isEmpty()).stream()
                        .map(held -> VIRTUAL_IP
                                .on(
                                        cluster,
                                        "The active master does not hold %s."
                                                .formatted(held.ip()
                                                        .map(VirtualIp::address)
                                                        .orElse("")))
                                .because(held.problem())),
                view.list(PublishedName.ROW).stream()
                        .map(row -> row.decode(PublishedName.class))
                        .filter(name -> !name.problem().isEmpty())
                        .limit(1)
                        .map(name -> DNS_NAME.on(
                                        cluster, "The DNS records of '%s' could not be updated.".formatted(name.name()))
                                .because(name.problem())));
    }

    private static Stream<HealthFinding> certificates(Resource<?, ?> cluster, HealthContext context) {
        PublicOrderHistory orders = PublicOrderHistory.of(context.resources());
        return Stream.concat(
                CertificateWarnings.all(context.resources().view()).stream()
                        .map(text -> CERTIFICATE.on(cluster, text).withInstance(Integer.toHexString(text.hashCode()))),
                orders.settings().flatMap(_ -> orders.attempts().failure()).stream()
                        .map(why -> ORDER_FAILED
                                .on(cluster, "The last order of a public certificate failed.")
                                .because(why)));
    }

    private static Stream<HealthFinding> backups(Resource<?, ?> cluster, HealthContext context) {
        BackupHistory history = BackupHistory.of(context.resources());
        return Stream.concat(
                history.failure().stream()
                        .map(why -> BACKUP_FAILED
                                .on(cluster, "The last backup failed.")
                                .because(why)),
                history.overdue(context.time()).stream()
                        .map(since -> BACKUP_OVERDUE.on(
                                cluster,
                                "No backup has succeeded since %s.".formatted(since.truncatedTo(ChronoUnit.SECONDS)))));
    }

    private static Stream<HealthFinding> upgrade(Resource<?, ?> cluster, HealthContext context) {
        FeatureLevel latest = FeatureLevel.latest();
        List<Resource<NodeSpec, NodeStatus>> nodes = context.resources().list(CoreKinds.NODE);
        boolean upgraded = nodes.stream()
                .filter(node -> node.status()
                        .filter(status -> status.state() == NodeStatus.State.REMOVED)
                        .isEmpty())
                .allMatch(node -> node.status()
                        .map(NodeStatus::version)
                        .flatMap(ReleaseVersion::parse)
                        .filter(version -> !version.isBefore(latest.minVersion()))
                        .isPresent());
        return !nodes.isEmpty()
                        && upgraded
                        && FeatureLevel.of(context.resources().view()).number() < latest.number()
                ? Stream.of(NOT_FINALIZED
                        .on(cluster, "The upgrade is not finalized.")
                        .withRemedy("Until you run 'covey upgrade finalize', the cluster is without %s."
                                .formatted(latest.features())))
                : Stream.empty();
    }
}
