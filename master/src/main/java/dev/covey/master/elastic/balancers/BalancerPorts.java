package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.membership.PublicPorts;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The ports that load balancers open on nodes, and the elastic clusters whose firewall rules apply to those ports. */
public record BalancerPorts() implements FirewallSource, PublicPorts {
    @Override
    public Optional<RuleTarget> target(ResourceSpec spec) {
        if (!(spec instanceof ElasticClusterSpec(ElasticSpec elastic))) {
            return Optional.empty();
        }
        return Optional.of(new RuleTarget(
                true,
                elastic.member() instanceof WorkerInstanceSpec,
                !elastic.member().setting().network().isEmpty()));
    }

    @Override
    public List<FilteredBalancer> balancers(Resources resources) {
        return resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .map(spec -> new FilteredBalancer(
                        spec.node(),
                        spec.cluster(),
                        spec.listener().instancePort(),
                        List.copyOf(spec.ports()),
                        spec.members().stream()
                                .map(member -> member.at().port())
                                .toList(),
                        spec.sharesPorts(),
                        !spec.listener().floatingAddress().isEmpty(),
                        spec.listener().servesHttp()
                                ? List.of()
                                : List.of(spec.listener().port())))
                .toList();
    }

    @Override
    public Stream<OpenPort> ports(Resources resources) {
        return resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .flatMap(balancer -> boundPorts(resources, balancer)
                        .map(port -> new OpenPort(
                                balancer.spec().node(),
                                port,
                                balancer.spec().listener().floatingAddress(),
                                true)));
    }

    /** An operator chooses a load balancer's ports, and could name one that the worker's SSH server has. */
    private static Stream<Integer> boundPorts(Resources resources, Resource<LoadBalancerSpec, NoStatus> balancer) {
        List<Integer> bound = ObservedBalancer.of(resources.view(), balancer.id())
                .map(ObservedBalancer::ports)
                .orElse(List.of());
        return balancer.spec().ports().stream().filter(bound::contains);
    }

    @Override
    public List<Kind> inputs() {
        return List.of(ElasticKinds.LOAD_BALANCER);
    }

    @Override
    public boolean dependsOnReport(String itemKey) {
        return itemKey.startsWith("load-balancer/");
    }
}
