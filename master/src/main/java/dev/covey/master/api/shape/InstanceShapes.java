package dev.covey.master.api.shape;

import dev.covey.master.rows.ObservedBalancer;
import dev.covey.model.BalancerDrain;
import dev.covey.model.CloudSpec;
import dev.covey.model.ContainerSpec;
import dev.covey.model.FlavorSpec;
import dev.covey.model.ImageSpec;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NetworkSpec;
import dev.covey.model.Resource;
import dev.covey.model.Spec;
import dev.covey.model.Status;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.model.json.Words;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows images, flavors and instances. */
record InstanceShapes(Resources resources) {

    static void image(ObjectNode shape, ImageSpec image) {
        shape.put("digest", image.digest());
        shape.put("bytes", image.bytes());
        shape.put("layout", Words.of(image.layout()));
        shape.put("whole", image.whole());
    }

    static void flavor(ObjectNode shape, FlavorSpec flavor) {
        shape.put("cpuMillis", flavor.cpuMillis());
        shape.put("memoryBytes", flavor.memoryBytes());
        shape.put("diskBytes", flavor.diskBytes());
    }

    static void cloud(ObjectNode shape, CloudSpec cloud) {
        shape.put("authUrl", cloud.authUrl());
        shape.put("region", cloud.region());
        shape.put("user", cloud.account().user());
        shape.put("domain", cloud.account().domain());
        shape.put("project", cloud.account().project());
        shape.put("network", cloud.network());
        shape.put("publicNetwork", cloud.publicNetwork());
        shape.put("dnsZone", cloud.dnsZone());
    }

    /** The values of its environment are shown to nobody. */
    void instance(ObjectNode shape, InstanceSpec instance, Resource<?, ?> resource) {
        Substance substance = new Substance(resources);
        substance.write(shape, instance);
        substance.given(shape, instance);
        shape.put("address", instance.setting().address());
        shape.put("running", instance.running());
        Shapes.texts(
                shape,
                "command",
                instance.container().map(ContainerSpec::command).orElse(List.of()));
        Shapes.texts(
                shape,
                "environment",
                instance
                        .container()
                        .map(ContainerSpec::environment)
                        .orElse(Map.of())
                        .keySet()
                        .stream()
                        .sorted()
                        .toList());
        ArrayNode ports = shape.putArray("ports");
        instance.ports().forEach(port -> ports.add(Json.tree(port)));
        shape.put(
                "class",
                Words.of(
                        instance.container()
                                .map(ContainerSpec::kind)
                                .orElse(InstanceClass.REPLICA)));
        shape.put("cluster", instance.owner().map(InstanceSpec.Owner::cluster).orElse(""));
        InstanceSpec.Wish wish =
                instance.container().map(ContainerSpec::wish).orElse(InstanceSpec.Wish.NONE);
        shape.put("node", wish.node());
        shape.put("zone", wish.zone());
        shape.put("apart", wish.apart());
        shape.put("together", wish.together());
        shape.put("prefer", wish.prefer());
        InstanceStatus now =
                resource.status()
                        .map(InstanceStatus.class::cast)
                        .orElse(new InstanceStatus(InstanceStatus.State.PENDING, "", ""));
        ObjectNode status = Json.tree(now);
        status.put("nodeName", substance.place(now.node()));
        status.put("beforeName", substance.place(now.before()));
        shape.set("status", status);
    }

    void domain(ObjectNode shape, Resource<?, ?> domain) {
        resources
                .get(Type.DOMAIN, domain.id())
                .ifPresent(known -> DomainShape.write(shape, resources, known));
    }

    void network(ObjectNode shape, NetworkSpec network, String id) {
        shape.put("range", network.range());
        ArrayNode members = shape.putArray("instances");
        resources.list(Type.INSTANCE).stream()
                .filter(i -> !i.spec().isAbroad() && i.spec().setting().network().equals(id))
                .forEach(
                        i ->
                                members.addObject()
                                        .put("id", i.id())
                                        .put("name", i.name())
                                        .put("address", i.spec().setting().address()));
    }

    void balancer(ObjectNode shape, LoadBalancerSpec balancer, String id) {
        shape.put("cluster", balancer.cluster());
        shape.put("node", balancer.node());
        shape.put("nodeName", name(Type.NODE, balancer.node()));
        shape.put("port", balancer.entrance().port().orElseThrow());
        shape.put("protocol", Words.of(balancer.entrance().protocol()));
        Optional<ObservedBalancer> observed = ObservedBalancer.of(resources.view(), id);
        shape.put(
                "serves",
                balancer.drain().isEmpty()
                        && observed.filter(o -> o.state().equals("active")).isPresent());
        shape.put(
                "why",
                balancer.drain()
                        .map(BalancerDrain::describe)
                        .or(() -> observed.map(ObservedBalancer::why))
                        .orElse("It has not reported yet."));
        ArrayNode members = shape.putArray("members");
        for (LoadBalancerSpec.Member member : balancer.members()) {
            members.addObject()
                    .put("instance", member.instance())
                    .put("instanceName", name(Type.INSTANCE, member.instance()))
                    .put("address", member.at().toString())
                    .put("leaving", member.leaving())
                    .put(
                            "health",
                            observed.flatMap(
                                            o ->
                                                    Optional.ofNullable(
                                                            o.members().get(member.instance())))
                                    .map(Words::of)
                                    .orElse("unknown"));
        }
    }

    private <S extends Spec, T extends Status> String name(Type<S, T> type, String id) {
        return id.isEmpty() ? "" : resources.get(type, id).map(Resource::name).orElse("");
    }
}
