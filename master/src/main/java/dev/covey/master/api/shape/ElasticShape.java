package dev.covey.master.api.shape;

import dev.covey.master.fleet.Sight;
import dev.covey.master.rows.ElasticState;
import dev.covey.master.rows.ObservedBalancer;
import dev.covey.master.rows.ObservedStack;
import dev.covey.master.telemetry.Telemetry;
import dev.covey.model.BalancerDrain;
import dev.covey.model.ContainerSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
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

/** Shows an elastic cluster: the form it was made with, its instances, and what leads to them. */
record ElasticShape(Resources resources, Telemetry telemetry) {

    void write(ObjectNode whole, ElasticSpec spec, String cluster) {
        ElasticState state =
                ElasticState.of(resources.view(), cluster)
                        .orElseGet(() -> ElasticState.first(spec.scale().least()));
        whole.set("status", Json.tree(state.status()));
        whole.set("counts", Json.tree(new Sight.Counts(0, state.answering(), 0, 0, 0, 0)));
        ObjectNode shape = whole.putObject("elastic");
        form(shape, spec);
        shape.put("size", state.size());
        shape.put("answering", state.answering());
        ArrayNode decisions = shape.putArray("decisions");
        state.decisions().reversed().forEach(d -> decisions.add(Json.tree(d)));
        Map<String, ObservedStack.Server> servers =
                ObservedStack.of(resources.view(), cluster).orElse(ObservedStack.NONE).servers();
        ArrayNode instances = shape.putArray("instances");
        resources.list(Type.INSTANCE).stream()
                .filter(i -> isOf(i, cluster, false))
                .forEach(
                        i -> {
                            ObjectNode each = instances.addObject();
                            instance(each, i, spec, state);
                            ObservedStack.Server server = servers.get(i.id());
                            each.put(
                                    "address",
                                    server == null
                                            ? i.spec().setting().address()
                                            : server.address());
                        });
        bastion(shape, spec, cluster);
        ArrayNode domains = shape.putArray("domains");
        resources.list(Type.DOMAIN).stream()
                .filter(d -> d.spec().cluster().equals(cluster))
                .forEach(d -> DomainShape.write(domains.addObject(), resources, d));
        ArrayNode balancers = shape.putArray("balancers");
        resources.list(Type.LOAD_BALANCER).stream()
                .filter(b -> b.spec().cluster().equals(cluster))
                .forEach(b -> balancer(balancers.addObject(), b));
        if (spec.isAbroad() && spec.vpn().isEmpty()) {
            stack(balancers.addObject(), spec, cluster);
        }
    }

    private static boolean isOf(
            Resource<InstanceSpec, InstanceStatus> instance, String cluster, boolean bastion) {
        return instance.spec()
                .owner()
                .filter(owner -> owner.cluster().equals(cluster) && owner.isBastion() == bastion)
                .isPresent();
    }

    /** Where people log in to reach the network. */
    private void bastion(ObjectNode shape, ElasticSpec spec, String cluster) {
        shape.put("createBastion", spec.bastion().isPresent());
        shape.put("bastionImage", spec.bastion().map(ElasticSpec.Bastion::image).orElse(""));
        ObjectNode bastion =
                Json.object().put("address", "").put("port", 0).put("state", "Pending");
        ObservedStack.of(resources.view(), cluster)
                .filter(stack -> !stack.bastion().isEmpty())
                .ifPresent(
                        stack ->
                                bastion.put("address", stack.bastion())
                                        .put("port", ElasticSpec.Bastion.SSH)
                                        .put("state", "Running"));
        resources.list(Type.INSTANCE).stream()
                .filter(i -> isOf(i, cluster, true))
                .findFirst()
                .ifPresent(i -> onWorker(bastion, i));
        if (spec.bastion().isPresent()) {
            shape.set("bastion", bastion);
        } else {
            shape.putNull("bastion");
        }
    }

    private void onWorker(ObjectNode bastion, Resource<InstanceSpec, InstanceStatus> instance) {
        instance.status()
                .ifPresent(
                        status ->
                                bastion.put(
                                                "address",
                                                resources
                                                        .get(Type.NODE, status.node())
                                                        .map(n -> n.spec().publicAddress())
                                                        .orElse(""))
                                        .put("port", instance.spec().ports().getFirst().outside())
                                        .put("state", Words.of(status.state())));
    }

    private void form(ObjectNode shape, ElasticSpec spec) {
        InstanceSpec member = spec.member();
        shape.put("provider", member.isAbroad() ? "openstack" : "workers");
        shape.put("cloud", member.setting().cloud());
        shape.put("cloudName", name(Type.CLOUD, member.setting().cloud()));
        Substance substance = new Substance(resources);
        substance.write(shape, member);
        substance.given(shape, member);
        Shapes.texts(
                shape, "command", member.container().map(ContainerSpec::command).orElse(List.of()));
        Shapes.texts(
                shape,
                "environment",
                member
                        .container()
                        .map(ContainerSpec::environment)
                        .orElse(Map.of())
                        .keySet()
                        .stream()
                        .sorted()
                        .toList());
        shape.put(
                "zone",
                member.container().map(ContainerSpec::wish).orElse(InstanceSpec.Wish.NONE).zone());
        shape.put("minSize", spec.scale().least());
        shape.put("maxSize", spec.scale().most());
        shape.put("scaleOutThreshold", spec.scale().growAbove());
        shape.put("scaleInThreshold", spec.scale().shrinkBelow());
        shape.put("scaleBy", spec.scale().scaleBy());
        shape.put("fixedSize", spec.scale().fixed());
        Shapes.texts(shape, "schedules", spec.scale().periods());
        boolean isEntered = spec.vpn().isEmpty();
        shape.put("port", isEntered ? spec.entrance().port().orElseThrow() : 0);
        shape.put("instancePort", isEntered ? spec.entrance().inside().orElseThrow() : 0);
        shape.put("protocol", Words.of(spec.entrance().protocol()));
        shape.put("healthPath", spec.entrance().healthPath());
        shape.put("tlsPort", spec.entrance().tlsPort());
        shape.put("onlyTls", spec.entrance().onlyTls());
        shape.put("vpnRoute", spec.vpn().map(ElasticSpec.Vpn::route).orElse(""));
        shape.put("masquerade", spec.vpn().map(ElasticSpec.Vpn::masquerade).orElse(""));
        shape.put("dnsName", spec.dnsName());
        shape.put("drainSeconds", spec.entrance().drainSeconds());
        shape.setAll(Json.tree(spec.entrance().clients()));
        shape.putObject("rollout")
                .put("mode", Words.of(spec.rollout().mode()))
                .put("maxSurge", spec.rollout().surge())
                .put("maxUnavailable", spec.rollout().unavailable())
                .put("minReady", spec.rollout().readySeconds())
                .put("canary", spec.rollout().canary());
        shape.put("rebalance", spec.rollout().rebalance());
    }

    private void instance(
            ObjectNode shape,
            Resource<InstanceSpec, InstanceStatus> instance,
            ElasticSpec spec,
            ElasticState state) {
        String node = instance.status().map(InstanceStatus::node).orElse("");
        int version =
                instance.spec().owner().flatMap(InstanceSpec.Owner::memberVersion).orElseThrow();
        Optional<ElasticState.Seen> seen = Optional.ofNullable(state.seen().get(instance.id()));
        shape.put("id", instance.id());
        shape.put("name", instance.name());
        shape.put("imageName", new Substance(resources).image(instance.spec()));
        shape.put("current", version == spec.version());
        shape.put("node", node);
        shape.put("nodeName", new Substance(resources).place(node));
        shape.put(
                "state",
                Words.of(
                        instance.status()
                                .map(InstanceStatus::state)
                                .orElse(InstanceStatus.State.PENDING)));
        shape.put("why", instance.status().map(InstanceStatus::why).orElse(""));
        shape.put(
                "answers",
                seen.filter(s -> s.presence() == ElasticState.Presence.ANSWERING).isPresent());
        shape.put("leaving", state.leaving().containsKey(instance.id()));
        telemetry
                .latest(node)
                .flatMap(figures -> figures.instance(instance.id()))
                .map(figures -> figures.contention().cpuDemand())
                .ifPresentOrElse(cpu -> shape.put("cpu", cpu), () -> shape.putNull("cpu"));
    }

    private void balancer(ObjectNode shape, Resource<LoadBalancerSpec, NoStatus> balancer) {
        Optional<ObservedBalancer> observed = ObservedBalancer.of(resources.view(), balancer.id());
        var node = resources.get(Type.NODE, balancer.spec().node());
        shape.put("id", balancer.id());
        shape.put("node", balancer.spec().node());
        shape.put("nodeName", node.map(Resource::name).orElse(""));
        shape.put("address", node.map(n -> n.spec().publicAddress()).orElse(""));
        shape.put("port", balancer.spec().entrance().port().orElseThrow());
        shape.put(
                "serves",
                balancer.spec().drain().isEmpty()
                        && observed.filter(o -> o.state().equals("active")).isPresent());
        shape.put(
                "why",
                balancer.spec()
                        .drain()
                        .map(BalancerDrain::describe)
                        .or(() -> observed.map(ObservedBalancer::why))
                        .orElse("It has not reported yet."));
    }

    private void stack(ObjectNode shape, ElasticSpec spec, String cluster) {
        ObservedStack stack =
                ObservedStack.of(resources.view(), cluster).orElse(ObservedStack.NONE);
        shape.put("id", stack.stack());
        String cloud = spec.member().setting().cloud();
        shape.put("node", cloud);
        shape.put("nodeName", name(Type.CLOUD, cloud));
        shape.put("address", stack.domain().isEmpty() ? stack.address() : stack.domain());
        shape.put("port", spec.entrance().port().orElseThrow());
        shape.put("serves", !stack.address().isEmpty());
        shape.put("why", stack.why());
    }

    private <S extends Spec, T extends Status> String name(Type<S, T> type, String id) {
        return id.isEmpty() ? "" : resources.get(type, id).map(Resource::name).orElse("");
    }
}
