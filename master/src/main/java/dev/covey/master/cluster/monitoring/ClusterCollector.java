package dev.covey.master.cluster.monitoring;

import dev.covey.master.cluster.backups.BackupHistory;
import dev.covey.master.cluster.certificates.CertificateRenderer;
import dev.covey.master.cluster.certificates.CertificateValidity;
import dev.covey.master.cluster.certificates.acme.PublicCertificate;
import dev.covey.master.cluster.files.ConfigTree;
import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.master.cluster.fleet.LinkOfClusterView;
import dev.covey.master.cluster.fleet.LinkedClusterCache;
import dev.covey.master.cluster.notifications.NotificationController;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * Adds the metrics of the cluster itself to a Prometheus metrics page: its state, quorum, certificates, backups and
 * operations.
 */
public record ClusterCollector(MetricsPage page, ViewContext views, LinkedClusterCache linked) {
    void collect() {
        Resources resources = views.resources();
        resources.ownCluster().flatMap(cluster -> cluster.status()).ifPresent(this::status);
        StoredCondition.all(resources).forEach(this::condition);
        quorum(views.quorum().view().tolerance(_ -> ""));
        settings(resources);
        certificates(resources);
        backups(BackupHistory.of(resources));
        operations(resources);
        linkedClusters(resources);
        for (Kind kind : KindCatalog.ALL) {
            page.add(
                    "covey_resources",
                    "Stored resources.",
                    MetricsSource.count(resources.view(), kind),
                    "kind",
                    kind.plural());
        }
    }

    private void status(ClusterStatus stored) {
        ClusterStatus status = views.quorum().correct(stored, id -> id);
        page.state("covey_cluster_state", "State of the cluster.", status.state());
        page.add(
                "covey_cluster_warnings",
                "Warnings in the cluster's status.",
                status.warnings().size());
    }

    private void condition(HealthCondition condition) {
        page.add(
                "covey_condition",
                "What is wrong now.",
                1,
                "type",
                condition.type(),
                "impact",
                EnumNames.of(condition.impact()),
                "planned",
                String.valueOf(condition.planned()),
                "kind",
                condition.subject().split("/", 2)[0],
                "name",
                condition.name());
    }

    private void quorum(FaultTolerance votes) {
        page.add(
                "covey_quorum_voters",
                "Masters and witnesses that vote.",
                votes.votes().size());
        page.add("covey_quorum_reachable_voters", "Voters that take part.", votes.reached());
        page.add("covey_quorum_tolerated_failures", "Further voters that may fail.", votes.mayLose());
    }

    private void settings(Resources resources) {
        StoreView view = resources.view();
        page.add(
                "covey_cluster_feature_level",
                "Feature level of the cluster.",
                FeatureLevel.of(view).number());
        page.flag(
                "covey_firewall_enabled",
                "Whether the firewall is on.",
                StoredFirewall.read(view).isEnabled());
        page.add("covey_config_files_used_bytes", "Size of the configuration files.", new ConfigTree(view).usedBytes());
        NotificationController.failures(resources)
                .forEach((receiver, failures) -> page.add(
                        "covey_notification_failures",
                        "Failed attempts since the last delivery.",
                        failures,
                        "channel",
                        receiver.getFirst(),
                        "webhook",
                        receiver.getLast()));
    }

    /** During a rotation there are two of a use and name, and the later one counts. */
    private void certificates(Resources resources) {
        Map<List<String>, Instant> ends = new HashMap<>();
        BinaryOperator<Instant> later = BinaryOperator.maxBy(Instant::compareTo);
        new CertificateRenderer(resources, views.live().time().instant())
                .all().stream()
                        .filter(each -> each.state() != CertificateValidity.REVOKED)
                        .forEach(each ->
                                ends.merge(List.of(EnumNames.of(each.use()), each.name()), each.expiresAt(), later));
        PublicCertificate.of(resources.view())
                .ifPresent(held -> ends.put(
                        List.of("acme", ""), held.certificate().getNotAfter().toInstant()));
        ends.forEach((key, end) -> MetricsSource.addExpiry(page, key.getFirst(), key.getLast(), end));
    }

    private void backups(BackupHistory backups) {
        page.flag(
                "covey_backup_failed",
                "Whether the last backup of the cluster failed.",
                backups.failure().isPresent());
        page.flag(
                "covey_backup_overdue",
                "Whether two scheduled backups in a row are missing.",
                backups.overdue(views.live().time().instant()).isPresent());
        backups.lastGood()
                .ifPresent(at -> page.add(
                        "covey_backup_last_success_timestamp_seconds",
                        "When the last successful backup of the cluster began.",
                        at.getEpochSecond()));
    }

    private void operations(Resources resources) {
        for (var operation : resources.list(CoreKinds.OPERATION)) {
            page.state(
                    "covey_operations",
                    "Operations that the cluster still remembers.",
                    operation.status().map(OperationStatus::state).orElse(OperationStatus.State.PENDING),
                    "type",
                    operation.spec().type());
        }
    }

    private void linkedClusters(Resources resources) {
        for (var cluster : resources.list(CoreKinds.CLUSTER)) {
            cluster.spec()
                    .remote()
                    .map(remote -> LinkOfClusterView.status(remote, linked.of(cluster.id())))
                    .ifPresent(status -> page.state(
                            "covey_linked_cluster_state",
                            "State of a linked cluster; Degraded also while it is unreachable.",
                            status.state(),
                            "name",
                            cluster.name()));
        }
    }
}
