package dev.covey.master.elastic.balancers;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.EnumNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A load balancer as the API returns it. */
public record LoadBalancerView(
        @FlattenedFields ResourceHeader header,
        String cluster,
        String node,
        String nodeName,
        int port,
        ElasticSpec.ListenerSpec.Protocol protocol,
        boolean serves,
        String why,
        List<Backend> members) {
    /** Builds the view of a stored resource. */
    public static LoadBalancerView of(Resource<?, ?> resource, LoadBalancerSpec spec, ViewContext context) {
        // The last report of a lost worker says nothing about the present.
        boolean ready = BalancerDrainer.isReady(context.resources(), spec.node());
        var observed =
                ObservedBalancer.of(context.resources().view(), resource.id()).filter(_ -> ready);
        List<Backend> members = new ArrayList<>();
        for (var member : spec.members()) {
            String health = observed.flatMap(
                            each -> Optional.ofNullable(each.members().get(member.instance())))
                    .map(EnumNames::of)
                    .orElse("unknown");
            members.add(new Backend(
                    member.instance(),
                    context.name(GuestKinds.INSTANCE, member.instance()),
                    member.at().toString(),
                    member.leaving(),
                    health));
        }
        return new LoadBalancerView(
                ResourceHeader.of(resource),
                spec.cluster(),
                spec.node(),
                context.name(CoreKinds.NODE, spec.node()),
                spec.listener().port(),
                spec.listener().protocol(),
                spec.drain().isEmpty()
                        && observed.filter(each -> each.state() == ReportedState.ACTIVE)
                                .isPresent(),
                spec.drain()
                        .map(BalancerDrain::describe)
                        .or(() -> observed.map(ObservedBalancer::why))
                        .orElse(ready ? "It has not reported yet." : "Its worker is not ready."),
                members);
    }

    /** An instance behind the load balancer; its health is up, down, idle or unknown. */
    public record Backend(String instance, String instanceName, String address, boolean leaving, String health) {}
}
