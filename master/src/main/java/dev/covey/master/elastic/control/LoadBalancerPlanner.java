package dev.covey.master.elastic.control;

import dev.covey.master.elastic.balancers.BackendItems;
import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.balancers.BalancerReplicas;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import dev.covey.model.elastic.HealthCheck;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.LoadBalancerSpec.EarlierCheck;
import dev.covey.model.elastic.LoadBalancerSpec.Member;
import dev.covey.model.elastic.LoadBalancerSpec.ServedDomain;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Plans the changes that keep a cluster's load balancers in line with its instances. */
record LoadBalancerPlanner(
        Resource<ClusterSpec, ClusterStatus> cluster,
        Resources resources,
        OwnedResources all,
        ReconcileContext situation,
        TransactionBuilder builder) {

    /**
     * Creates, updates and deletes load balancers; returns false if the cluster needs one and has none.
     *
     * @param leaving ids of draining instances
     * @param gone ids of instances being deleted
     * @param healthy ids of the instances that pass their checks
     */
    boolean reconcile(ElasticSpec spec, Set<String> leaving, Set<String> gone, Set<String> healthy) {
        ListenerSpec listener = BackendItems.withHealthHost(resources, cluster.id(), spec.listener());
        if (listener.port() == 0) {
            if (new BalancerDrainer(resources, situation.time()).closeAll(all.balancers(), builder)) {
                all.balancers().forEach(builder::delete);
            }
            return true;
        }
        boolean directly = spec.servesDirectly() && FeatureLevel.isKnownToReach(resources.view(), 3);
        List<Resource<InstanceSpec, InstanceStatus>> direct = all.members().stream()
                .filter(member -> directly && !workerOf(member).isEmpty() && !gone.contains(member.id()))
                .toList();
        if (directly && direct.isEmpty() && all.balancers().isEmpty()) {
            return true; // the first load balancer goes to the worker that its instance gets
        }

        SiteDirectory sites = new SiteDirectory(resources);
        var domains = sites.domainsOf(cluster.id());
        List<ServedDomain> served = SiteDirectory.served(domains);
        String account = sites.account(domains);
        LoadBalancerSpec.Site site = sites.site(cluster, !domains.isEmpty());
        List<EarlierCheck> earlierChecks = earlierChecks(spec, HealthCheck.of(listener), gone);
        Function<String, LoadBalancerSpec> on = node -> new LoadBalancerSpec(
                        cluster.id(), node, listener, members(node, leaving, gone), served, account)
                .withSite(site)
                .withEarlierChecks(earlierChecks)
                .withDirect(direct.stream()
                        .filter(member -> workerOf(member).equals(node)
                                && healthy.contains(member.id())
                                && !leaving.contains(member.id()))
                        .min(Comparator.comparing(member -> member.meta().createdAt()))
                        .map(member -> new LoadBalancerSpec.DirectMember(
                                member.id(), member.meta().generation())))
                .withHoldsRequests(spec.shape() instanceof WorkloadShape.StatefulService);
        return new BalancerReplicas(resources, situation, builder)
                .reconcile(
                        cluster.id(),
                        cluster.name(),
                        all.balancers(),
                        on,
                        direct.stream().map(LoadBalancerPlanner::workerOf).collect(Collectors.toSet()));
    }

    private static String workerOf(Resource<InstanceSpec, InstanceStatus> member) {
        return member.status().map(InstanceStatus::node).orElse("");
    }

    /** An instance is checked as its own version demands. */
    private List<EarlierCheck> earlierChecks(ElasticSpec spec, HealthCheck current, Set<String> gone) {

        Map<Integer, List<String>> byVersion = all.members().stream()
                .filter(member -> !gone.contains(member.id()))
                .sorted(Comparator.comparing(Resource::id))
                .collect(Collectors.groupingBy(
                        member -> member.spec()
                                .owner()
                                .flatMap(InstanceSpec.Owner::memberVersion)
                                .orElseThrow(),
                        TreeMap::new,
                        Collectors.mapping(Resource::id, Collectors.toList())));
        VersionHistory versions = new VersionHistory(resources.view(), cluster.id());
        return byVersion.entrySet().stream()
                .filter(version -> version.getKey() != spec.version())
                .map(version -> new EarlierCheck(
                        HealthCheck.of(BackendItems.withHealthHost(
                                resources, cluster.id(), versions.withCheckOf(version.getKey(), spec.listener()))),
                        version.getValue()))
                .filter(earlier -> !earlier.check().equals(current))
                .toList();
    }

    /** Returns the instances at the addresses that the balancer on a node reaches them at. */
    private List<Member> members(String node, Set<String> leaving, Set<String> gone) {
        Optional<NodeSpec> from = resources.get(CoreKinds.NODE, node).map(Resource::spec);
        return all.members().stream()
                .filter(i -> !gone.contains(i.id()) && !i.spec().ports().isEmpty())
                .flatMap(i -> member(i, from, leaving.contains(i.id())).stream())
                .sorted(Comparator.comparing(Member::instance))
                .toList();
    }

    private Optional<Member> member(
            Resource<InstanceSpec, InstanceStatus> instance, Optional<NodeSpec> from, boolean leaving) {
        return instance.status()
                .flatMap(status -> resources.get(CoreKinds.NODE, status.node()))
                .map(Resource::spec)
                .map(node -> from.map(node::addressFrom).orElse(node.address()))
                .map(host -> new Member(
                        instance.id(),
                        new HostPort(host, instance.spec().ports().getFirst().outside()),
                        leaving));
    }
}
