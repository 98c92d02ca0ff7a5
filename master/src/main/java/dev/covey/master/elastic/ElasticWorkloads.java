package dev.covey.master.elastic;

import dev.covey.master.cluster.workloads.NamedResources;
import dev.covey.master.cluster.workloads.ProductWorkloads;
import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.elastic.balancers.ElasticWorkload;
import dev.covey.master.elastic.clusters.DeleteElasticCluster;
import dev.covey.master.elastic.domains.DomainOrderHistory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells the cluster core how elastic clusters and load balancers use the nodes and the cluster. */
record ElasticWorkloads() implements ProductWorkloads {
    @Override
    public List<WorkloadKind> kinds() {
        return List.of(ElasticWorkload.values());
    }

    @Override
    public void requireRemovable(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        boolean draining = resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(balancer -> balancer.node().equals(node.id()))
                .anyMatch(b -> b.isIn(BalancerDrain.Phase.WITHDRAWN) || b.isIn(BalancerDrain.Phase.CLOSING));
        if (draining
                && node.status()
                        .filter(s -> s.state() == NodeStatus.State.READY)
                        .isPresent()) {
            throw CommandPreconditions.conflict(
                    "balancer_draining",
                    "A load balancer on '%s' is still draining. Try again when 'covey loadbalancer list' shows it as stopped."
                            .formatted(node.name()));
        }
    }

    @Override
    public Stream<Resource<?, ?>> needing(NodePurpose purpose, Resources resources, String node) {
        return balancersOn(resources, node)
                .filter(balancer ->
                        purpose == NodePurpose.BALANCER && !balancer.spec().isIn(BalancerDrain.Phase.STOPPED))
                .map(balancer -> balancer);
    }

    @Override
    public List<String> placementRows() {
        return List.of(Key.specPrefix(ElasticKinds.LOAD_BALANCER));
    }

    @Override
    public Stream<String> impaired(Resources resources) {
        return resources.stream(ElasticKinds.ELASTIC_CLUSTER)
                .filter(cluster -> ElasticState.of(resources.view(), cluster.id())
                        .filter(state -> state.healthy() < state.size())
                        .isPresent())
                .map(cluster -> "service '%s'".formatted(cluster.name()));
    }

    @Override
    public List<NamedResources> exposedBy(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        return List.of(
                NamedResources.of(
                        "Upload certificates with new keys for: %s.",
                        keysOn(resources, node.id())
                                .filter(domain -> domain.spec().acme().isEmpty())),
                NamedResources.of(
                        "Ask their issuers to revoke the old certificates of: %s.", keysOn(resources, node.id())));
    }

    @Override
    public Stream<Resource<?, ?>> renewableOn(Resources resources, String node) {
        return keysOn(resources, node)
                .filter(domain -> domain.spec().acme().isPresent())
                .map(domain -> domain);
    }

    @Override
    public Optional<Command> renewal(Resources resources, String resource, String operation) {
        return resources
                .get(ElasticKinds.DOMAIN, resource)
                .filter(domain -> domain.spec().acme().isPresent())
                .map(domain -> new StartOperation(
                        operation, DomainSpec.OPERATION, domain.name(), Map.of(DomainOrderHistory.DOMAIN, resource)));
    }

    /** Returns the domains whose private keys a node's load balancers have. */
    private static Stream<Resource<DomainSpec, NoStatus>> keysOn(Resources resources, String node) {
        return balancersOn(resources, node)
                .flatMap(balancer -> balancer.spec().domains().stream())
                .map(served -> served.domain())
                .distinct()
                .flatMap(id -> resources.get(ElasticKinds.DOMAIN, id).stream())
                .filter(domain -> domain.spec().certificate().isPresent());
    }

    private static Stream<Resource<LoadBalancerSpec, NoStatus>> balancersOn(Resources resources, String node) {
        return resources.stream(ElasticKinds.LOAD_BALANCER)
                .filter(balancer -> balancer.spec().node().equals(node));
    }

    @Override
    public Stream<Resource<?, ?>> deletedWithCluster(Resources resources, int most) {
        return inClouds(resources).limit(most).map(cluster -> cluster);
    }

    @Override
    public List<String> clusterDeletionEffects(Resources resources) {
        long clusters = inClouds(resources).count();
        return clusters == 0
                ? List.of()
                : List.of("Clusters in OpenStack (%d) are deleted with their servers and disks.".formatted(clusters));
    }

    @Override
    public Map<String, Command> externalDeletions(Resources resources) {
        Map<String, Command> deletions = new TreeMap<>();
        inClouds(resources)
                .forEach(cluster ->
                        deletions.put(cluster.id(), new DeleteElasticCluster(cluster.id(), OptionalLong.empty())));
        return deletions;
    }

    @Override
    public List<String> externalResources(Resources resources) {
        StoreView view = resources.view();
        return view.list(HeldStack.PREFIX).stream()
                .flatMap(row -> HeldStack.of(view, row.id()).stream())
                .map(HeldStack::name)
                .toList();
    }

    private static Stream<Resource<ElasticClusterSpec, ClusterStatus>> inClouds(Resources resources) {
        return resources.list(ElasticKinds.ELASTIC_CLUSTER).stream()
                .filter(cluster -> cluster.spec().definition().shape().inCloud());
    }
}
