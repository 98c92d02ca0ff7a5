package dev.covey.master.cluster;

import dev.covey.master.cluster.addresses.ServiceNames;
import dev.covey.master.cluster.backups.DataBackup;
import dev.covey.master.cluster.certificates.NodeCertificateIssuer;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.status.ClusterHealthRules;
import dev.covey.master.cluster.status.LeaderHealth;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.DispatchFeatures;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The products that a master runs on top of the core. Calls each product in order and combines the results.
 * Thread-safe.
 *
 * @param products each product comes after the products that it depends on
 */
public record ProductSet(List<Product> products) {
    /** Returns the answers of all products to operations on nodes. */
    public NodeWorkloads workloads(ClusterMetrics metrics) {
        return new NodeWorkloads(ask(product -> product.workloads(metrics)));
    }

    /** Returns the rules of health of the core and all products, for one leader term. */
    public List<HealthRule> healthRules(LeaderHealth leader) {
        return Stream.of(
                        new ClusterCore().healthRules(),
                        ClusterHealthRules.all(leader),
                        products.stream().flatMap(Product::healthRules))
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns what the firewall must know about all products. */
    public List<FirewallSource> firewallSources() {
        return ask(Product::firewall);
    }

    /** Returns the names that all products have in DNS. */
    public List<ServiceNames> serviceNames() {
        return ask(Product::serviceNames);
    }

    /** Returns the jobs of all products. */
    public List<OperationJob> jobs(JobDependencies dependencies) {
        return products.stream()
                .flatMap(product -> product.jobs(dependencies).stream())
                .toList();
    }

    /** Returns what adds the data of all products to the backups of the cluster. */
    public List<DataBackup> dataBackups(JobDependencies dependencies) {
        return ask(product -> product.dataBackup(dependencies));
    }

    /** Adds the rows of all products to the first transaction of a new epoch. */
    public void beginEpoch(TransactionBuilder builder) {
        products.forEach(product -> product.beginEpoch(builder));
    }

    /** Returns the endpoints and listeners of the core and all products. Nothing is started yet. */
    public ApiBuilder api(ApiDependencies dependencies) {
        var api = new ApiBuilder(dependencies);
        withCore().forEach(product -> product.addTo(api));
        return api;
    }

    /** Returns the controllers and effects of the core and all products, for one leader term. */
    public TermBuilder term(MasterContext context, NodeLiveness liveness) {
        var term = new TermBuilder(context, liveness);
        withCore().forEach(product -> product.addTo(term));
        return term;
    }

    /**
     * Returns what the core and all products add to the agent protocol, for one leader term.
     *
     * @param group whether a node may still be a Raft member
     */
    public DispatchFeatures dispatchFeatures(
            SecretUnsealer unsealer, NodeCertificateIssuer issuer, Predicate<String> group) {
        var dispatch = new DispatchBuilder(unsealer);
        products.forEach(product -> product.addTo(dispatch));
        // A node's own report comes last, so that it is never stored before the reports on its workloads.
        ClusterCore.addSessions(dispatch, issuer, group, firewallSources());
        return dispatch.build();
    }

    /** Returns the prefixes of the rows that entries of the trash leave where they are. */
    public List<String> rowsLeftInTrash() {
        return products.stream()
                .flatMap(product -> product.rowsLeftInTrash().stream())
                .toList();
    }

    List<DataLossRule> dataLossRules() {
        return withCore().flatMap(product -> product.dataLossRules().stream()).toList();
    }

    <T> List<T> ask(Function<Product, Optional<T>> question) {
        return products.stream()
                .flatMap(product -> question.apply(product).stream())
                .toList();
    }

    private Stream<Product> withCore() {
        return Stream.concat(Stream.of(new ClusterCore()), products.stream());
    }
}
