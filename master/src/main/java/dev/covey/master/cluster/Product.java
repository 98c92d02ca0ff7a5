package dev.covey.master.cluster;

import dev.covey.master.cluster.addresses.ServiceNames;
import dev.covey.master.cluster.backups.DataBackup;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.monitoring.MetricsSource;
import dev.covey.master.cluster.notifications.ShopMessages;
import dev.covey.master.cluster.watch.WatchRule;
import dev.covey.master.cluster.workloads.ProductWorkloads;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that a product adds to a master. The core calls these methods, and knows no product by name. A default
 * implementation adds nothing. Implementations hold no state, and are thread-safe.
 */
public interface Product {
    /**
     * Returns the rules of health for all of its kinds, each after those whose findings can explain its own. Called
     * once in each leader term.
     */
    Stream<HealthRule> healthRules();

    /** Adds its kinds, endpoints and listeners to the API. Every master calls this once, when it starts. */
    default void addTo(ApiBuilder api) {}

    /** Adds its controllers and their effects. A master calls this each time it becomes the active one. */
    default void addTo(TermBuilder term) {}

    /** Adds what it assigns to nodes, and what it reads from their reports. Called once in each leader term. */
    default void addTo(DispatchBuilder dispatch) {}

    /** Returns the jobs that carry out its operations. */
    default List<OperationJob> jobs(JobDependencies dependencies) {
        return List.of();
    }

    /** Returns what adds its data to the backups of the cluster, if it has data outside the store. */
    default Optional<DataBackup> dataBackup(JobDependencies dependencies) {
        return Optional.empty();
    }

    /** Returns its answers to operations on nodes and on the cluster. */
    default Optional<ProductWorkloads> workloads(ClusterMetrics metrics) {
        return Optional.empty();
    }

    /** Returns the rules that recognize the changes which destroy its data. */
    default List<DataLossRule> dataLossRules() {
        return List.of();
    }

    /** Returns the prefixes of the rows that its entries of the trash leave where they are. */
    default List<String> rowsLeftInTrash() {
        return List.of();
    }

    /** Returns what the firewall must know about it. Its port claims are declared by its specifications. */
    default Optional<FirewallSource> firewall() {
        return Optional.empty();
    }

    /** Returns the source of its Prometheus metrics. */
    default Optional<MetricsSource> metrics() {
        return Optional.empty();
    }

    /** Returns the rule that keeps its views current in watch streams. */
    default Optional<WatchRule> watchRule() {
        return Optional.empty();
    }

    /** Returns its messages for the webhooks that have another panel's format. */
    default Optional<ShopMessages> shopMessages() {
        return Optional.empty();
    }

    /** Returns the names that it has in the cluster's DNS zone. */
    default Optional<ServiceNames> serviceNames() {
        return Optional.empty();
    }

    /** Adds its rows to the first transaction after a restore or a forced recovery. */
    default void beginEpoch(TransactionBuilder builder) {}
}
