package dev.covey.master.elastic.projects;

import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a new service of a project its first load balancer, where the usual choice would not do. That is on the worker
 * that the file names for a volume, as after a takeover from Compose. And if no worker has the port free, it is on one
 * that only forwards the port to another service's worker.
 */
record ProjectPorts(ProjectTarget target, ChangeSequence changes) {
    /**
     * Frees the port of a service that is about to be created, if necessary and possible.
     *
     * @return the id of the worker for {@link #place}; empty to leave the choice to the controller
     */
    Optional<String> prepare(String id, ObjectNode fields) {
        int port = fields.path("port").asInt(0);
        if (port == 0
                || !fields.path("protocol").asString("").equals("tcp")
                || target.repeats().isPresent()) {
            return Optional.empty();
        }

        Resources resources = changes.resources();
        Claim wanted = new Claim.Owner(new Key(CoreKinds.CLUSTER, id), "").port("", port, ClaimUse.BALANCER);
        ClaimRegistry claims = ClaimRegistry.of(resources);
        if (claims.isFree(wanted)) {
            return target.definition().volumes().stream()
                    .flatMap(volume ->
                            resources
                                    .get(
                                            CoreKinds.NODE,
                                            volume.settings().path("node").asString(""))
                                    .stream())
                    .filter(node -> node.spec().serves(NodePurpose.BALANCER) && claims.isFree(wanted.on(node.id())))
                    .map(Resource::id)
                    .findFirst();
        }

        var spare = resources.stream(ElasticKinds.LOAD_BALANCER)
                .filter(balancer -> balancer.spec().listener().port() == port && isSpare(balancer.spec()))
                .findFirst();
        spare.ifPresent(balancer -> changes.write(builder -> builder.delete(balancer)));
        return spare.map(balancer -> balancer.spec().node());
    }

    /** Returns whether a load balancer serves another project's single instance, which has one on its own worker. */
    private boolean isSpare(LoadBalancerSpec balancer) {
        Resources resources = changes.resources();
        Set<String> homes = ProjectPlan.members(resources, balancer.cluster())
                .flatMap(member -> member.status().map(InstanceStatus::node).stream())
                .collect(Collectors.toSet());
        return balancer.drain().isEmpty()
                && balancer.domains().isEmpty()
                && !homes.contains(balancer.node())
                && !target.owned(resources).owns(balancer.cluster())
                && resources
                        .get(ElasticKinds.ELASTIC_CLUSTER, balancer.cluster())
                        .filter(service -> service.spec().definition().servesDirectly())
                        .isPresent()
                && resources.stream(ElasticKinds.LOAD_BALANCER)
                        .map(Resource::spec)
                        .anyMatch(other -> other.cluster().equals(balancer.cluster()) && homes.contains(other.node()));
    }

    /** Creates a load balancer for the new service with this id. Its controller completes it. */
    void place(String id, String worker) {
        var service = changes.resources().require(ElasticKinds.ELASTIC_CLUSTER, id);
        var balancer =
                new LoadBalancerSpec(id, worker, service.spec().definition().listener(), List.of(), List.of(), "");
        changes.write(builder -> builder.create(changes.context().newMeta(service.name()), balancer));
    }

    /** Returns a sentence for each load balancer that a deploy takes from another service. */
    static List<String> taken(Resources before, Resources after) {
        return before.stream(ElasticKinds.LOAD_BALANCER)
                .filter(balancer -> !after.exists(ElasticKinds.LOAD_BALANCER, balancer.id()))
                .map(Resource::spec)
                .flatMap(balancer -> after.get(CoreKinds.CLUSTER, balancer.cluster()).stream()
                        .map(service ->
                                "Port %d of worker '%s' now leads to service '%s', which keeps that port only on its own worker. This deploy takes it over. To leave it, publish another port (--port)."
                                        .formatted(
                                                balancer.listener().port(),
                                                before.require(CoreKinds.NODE, balancer.node())
                                                        .name(),
                                                service.name())))
                .toList();
    }
}
