package dev.covey.master.elastic;

import dev.covey.master.elastic.ElasticController.OwnedResources;
import dev.covey.model.BackendPolicy;
import dev.covey.model.ClientPolicy;
import dev.covey.model.DomainSpec;
import dev.covey.model.ElasticSpec.ListenerSpec;
import dev.covey.model.HostPort;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.Resource;
import dev.covey.model.SharedPorts;
import dev.covey.model.Type;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Plans the load balancers of a single instance: one set for each of its ports that has a domain. */
record InstanceSitePlanner(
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
                        instance.id() + " " + listener.inside().orElseThrow() + " " + listener.protocol(),
                        instance.name(),
                        all.balancers().stream()
                                .filter(balancer -> balancer.spec().listener().equals(listener))
                                .toList(),
                        node -> new LoadBalancerSpec(
                                        instance.id(),
                                        node,
                                        listener,
                                        member(node, listener.inside().orElseThrow()),
                                        SiteDirectory.served(domains),
                                        sites.account(domains))
                                .withSite(SITE)));
    }

    /** Returns how an instance's domain is served. */
    static ListenerSpec listener(DomainSpec domain) {
        return new ListenerSpec(
                OptionalInt.of(SharedPorts.HTTP),
                OptionalInt.of(domain.port()),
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
        Optional<NodeSpec> from = resources.get(Type.NODE, node).map(Resource::spec);
        Optional<String> host = instance.status()
                .flatMap(status -> resources.get(Type.NODE, status.node()))
                .map(Resource::spec)
                .map(worker -> from.map(worker::addressFrom).orElse(worker.address()));
        return instance.spec().ports().stream()
                .filter(port -> port.inside() == inside)
                .limit(1)
                .flatMap(port -> host.map(name -> new HostPort(name, port.outside())).stream())
                .map(at -> new LoadBalancerSpec.Member(instance.id(), at, false))
                .toList();
    }
}
