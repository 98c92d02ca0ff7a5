package dev.covey.master.elastic;

import dev.covey.master.cluster.certificates.AcmeAccount;
import dev.covey.master.elastic.ElasticController.OwnedResources;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ElasticSpec.ListenerSpec;
import dev.covey.model.HostPort;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.LoadBalancerSpec.Member;
import dev.covey.model.LoadBalancerSpec.ServedDomain;
import dev.covey.model.NoStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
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

/** Plans the changes that keep a cluster's load balancers in line with its instances. */
record LoadBalancerPlanner(
        Resource<ClusterSpec, ClusterStatus> cluster,
        Resources resources,
        OwnedResources all,
        ReconcileContext situation,
        TransactionBuilder builder) {

    /**
     * Creates, updates and deletes load balancers; returns whether any remain.
     *
     * @param leaving ids of draining instances
     * @param gone ids of instances being deleted
     */
    boolean reconcile(ListenerSpec spec, Set<String> leaving, Set<String> gone) {
        Map<String, Resource<LoadBalancerSpec, NoStatus>> present = new TreeMap<>();
        all.balancers().forEach(b -> present.put(b.spec().node(), b));
        List<ServedDomain> domains = domains();
        String account = AcmeAccount.of(resources.view())
                .filter(_ -> hasAcmeDomain())
                .map(AcmeAccount::thumbprint)
                .orElse("");
        Function<String, LoadBalancerSpec> on =
                node -> new LoadBalancerSpec(cluster.id(), node, spec, members(node, leaving, gone), domains, account);
        LoadBalancerSpec any = on.apply("any");
        List<String> chosen = new LoadBalancerPlacer(resources, all.instances()).chosen(any, all.balancers());
        for (String node : chosen) {
            LoadBalancerSpec wanted = on.apply(node);
            Resource<LoadBalancerSpec, NoStatus> is = present.remove(node);
            if (is == null) {
                String id = situation.id(cluster.id() + " on " + node);
                builder.create(ResourceMeta.first(id, cluster.name(), situation.time()), wanted);
            } else if (!is.spec().equals(wanted)) {
                builder.update(is, wanted);
            }
        }
        BalancerDrainer drainer = new BalancerDrainer(resources, situation.time());
        boolean replaced = all.balancers().stream()
                .filter(b -> chosen.contains(b.spec().node()))
                .anyMatch(drainer::takesRequests);
        boolean reached = !chosen.isEmpty();
        for (Resource<LoadBalancerSpec, NoStatus> spare : present.values()) {
            LoadBalancerSpec wanted = on.apply(spare.spec().node()).withDrain(drainer.next(spare, replaced));
            if (drainer.isObsolete(wanted)) {
                builder.delete(spare);
            } else if (!spare.spec().equals(wanted)) {
                builder.update(spare, wanted);
            }
            reached |= drainer.takesRequests(spare);
        }
        return reached;
    }

    /** Other clusters' instances get challenges themselves, because they may order their own certificates. */
    private boolean hasAcmeDomain() {
        return resources.list(Type.DOMAIN).stream()
                .map(Resource::spec)
                .anyMatch(domain ->
                        domain.cluster().equals(cluster.id()) && domain.acme().isPresent());
    }

    /** Returns the domains that have a certificate and can be served over TLS. */
    private List<ServedDomain> domains() {
        return resources.list(Type.DOMAIN).stream()
                .filter(domain -> domain.spec().cluster().equals(cluster.id()))
                .filter(domain -> domain.spec().certificate().isPresent())
                .map(domain -> new ServedDomain(domain.id(), domain.meta().generation()))
                .sorted(Comparator.comparing(ServedDomain::domain))
                .toList();
    }

    /** Returns the instances at the addresses that the balancer on a node reaches them at. */
    private List<Member> members(String node, Set<String> leaving, Set<String> gone) {
        Optional<NodeSpec> from = resources.get(Type.NODE, node).map(Resource::spec);
        return all.members().stream()
                .filter(i -> !gone.contains(i.id()))
                .flatMap(i -> member(i, from, leaving.contains(i.id())).stream())
                .sorted(Comparator.comparing(Member::instance))
                .toList();
    }

    private Optional<Member> member(
            Resource<InstanceSpec, InstanceStatus> instance, Optional<NodeSpec> from, boolean leaving) {
        return instance.status()
                .flatMap(status -> resources.get(Type.NODE, status.node()))
                .map(Resource::spec)
                .map(node -> from.map(node::addressFrom).orElse(node.address()))
                .map(host -> new Member(
                        instance.id(),
                        new HostPort(host, instance.spec().ports().getFirst().outside()),
                        leaving));
    }
}
