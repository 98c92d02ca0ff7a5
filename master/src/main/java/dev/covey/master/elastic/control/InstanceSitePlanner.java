package dev.covey.master.elastic.control;

import dev.covey.master.elastic.balancers.BalancerReplicas;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plans the load balancers of a single instance: one set for each of its ports that has a domain. */
public record InstanceSitePlanner(
        Resource<InstanceSpec, InstanceStatus> instance,
        Resources resources,
        OwnedResources all,
        ReconcileContext situation) {

    private static final int DRAIN_SECONDS = 60;
    private static final LoadBalancerSpec.Site SITE =
            new LoadBalancerSpec.Site(SharedPorts.BOTH, false, false, List.of());

    void reconcile(TransactionBuilder builder) {
        SiteDirectory sites = new SiteDirectory(resources);
        Map<ListenerSpec, List<Resource<DomainSpec, NoStatus>>> wanted = sites.domainsOf(instance.id()).stream()
                .collect(Collectors.groupingBy(each -> listener(each.spec()), LinkedHashMap::new, Collectors.toList()));
        all.balancers().stream()
                .filter(balancer -> !wanted.containsKey(balancer.spec().listener()))
                .forEach(builder::delete);
        wanted.forEach((listener, domains) -> new BalancerReplicas(resources, situation, builder)
                .reconcile(
                        instance.id() + " " + listener.instancePort() + " " + listener.protocol(),
                        instance.name(),
                        all.balancers().stream()
                                .filter(balancer -> balancer.spec().listener().equals(listener))
                                .toList(),
                        node -> new LoadBalancerSpec(
                                        instance.id(),
                                        node,
                                        listener,
                                        member(node, listener.instancePort()),
                                        SiteDirectory.served(domains),
                                        sites.account(domains))
                                .withSite(SITE),
                        Set.of()));
    }

    /** Returns how an instance's domain is served. */
    public static ListenerSpec listener(DomainSpec domain) {
        return new ListenerSpec(
                SharedPorts.HTTP,
                domain.port(),
                domain.passthrough() ? ListenerSpec.Protocol.TCP : ListenerSpec.Protocol.HTTP,
                "",
                SharedPorts.TLS,
                false,
                DRAIN_SECONDS,
                ClientPolicy.DEFAULT,
                BackendPolicy.DEFAULT,
                "");
    }

    /** Empty while the instance has no worker, or does not publish the port. */
    private List<LoadBalancerSpec.Member> member(String node, int inside) {
        Optional<NodeSpec> from = resources.get(CoreKinds.NODE, node).map(Resource::spec);
        Optional<String> host = instance.status()
                .flatMap(status -> resources.get(CoreKinds.NODE, status.node()))
                .map(Resource::spec)
                .map(worker -> from.map(worker::addressFrom).orElse(worker.address()));
        return instance.spec().ports().stream()
                .filter(port -> port.leadsTo(inside))
                .limit(1)
                .flatMap(port -> host.map(name -> new HostPort(name, port.outside())).stream())
                .map(at -> new LoadBalancerSpec.Member(instance.id(), at, false))
                .toList();
    }
}
