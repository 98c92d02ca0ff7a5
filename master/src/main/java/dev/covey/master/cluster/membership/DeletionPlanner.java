package dev.covey.master.cluster.membership;

import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.PluralForms;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.RouteSpec;
import dev.covey.model.RouteStatus;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes the effects of a deletion for {@code ?plan=true}, without changing anything. Not thread-safe. */
public final class DeletionPlanner {

    private final Resources resources;
    private final LiveState live;
    private final ObjectNode plan = Json.object();
    private final ArrayNode removes = plan.putArray("removes");
    private final ArrayNode effects = plan.putArray("effects");

    public DeletionPlanner(Resources resources, LiveState live) {
        this.resources = resources;
        this.live = live;
    }

    ObjectNode node(Resource<NodeSpec, NodeStatus> node) {
        List<Resource<InboundSpec, InboundStatus>> inbounds = DeleteNode.inbounds(resources, node.id());
        removes(node);
        inbounds.forEach(this::removes);
        emptied(inbounds);
        connected(inbounds);
        if (node.spec().mayVote()) {
            effects.add(oneLess(node));
        }
        refusal(node);
        return plan;
    }

    /** Returns the effects of demoting a master to worker. */
    ObjectNode master(Resource<NodeSpec, NodeStatus> node) {
        effects.add(
                "Node '%s' continues as a worker; its copy of the database and its master keys".formatted(node.name())
                        + " are deleted.");
        effects.add(oneLess(node));
        QuorumView group = live.quorum().view();
        if (group.leader().filter(node.id()::equals).isPresent()) {
            effects.add("It is the active master and hands over to another one first.");
        }
        refusal(node);
        return plan;
    }

    private String oneLess(Resource<NodeSpec, NodeStatus> node) {
        VoterRemovalCheck.ToleranceChange change =
                new VoterRemovalCheck(live.quorum().view(), resources).of(node);
        return "The cluster has one %s less; it may lose %d more instead of %d."
                .formatted(VoterRemovalCheck.word(node.spec()), change.after(), change.before());
    }

    /** Adds the reason why the removal would be rejected, if there is one. */
    private void refusal(Resource<NodeSpec, NodeStatus> node) {
        try {
            DeleteNode.check(resources, node, "");
            DeleteNode.checkEmpty(resources, node);
            if (node.spec().mayVote()) {
                new VoterRemovalCheck(live.quorum().view(), resources).check(node, false);
            }
        } catch (ProblemException e) {
            plan.putObject("refusal")
                    .put("code", e.problem().code())
                    .put("detail", e.problem().message());
        }
    }

    public ObjectNode inbound(Resource<InboundSpec, InboundStatus> inbound) {
        removes(inbound);
        emptied(List.of(inbound));
        connected(List.of(inbound));
        return plan;
    }

    public ObjectNode route(Resource<RouteSpec, RouteStatus> route) {
        removes(route);
        long inbounds = resources.list(Type.INBOUND).stream()
                .filter(i -> i.spec().route().equals(route.id()))
                .count();
        if (inbounds > 0) {
            effects.add(PluralForms.count(inbounds, "inbound stays", "inbounds stay")
                    + " without a route, hidden from users.");
        }
        long users = resources.list(Type.USER).stream()
                .filter(u -> u.spec().settings().routes().equals(List.of(route.id())))
                .count();
        if (users > 0) {
            effects.add(PluralForms.count(users, "user") + " may use this route only and will be left with none.");
        }
        return plan;
    }

    private void removes(Resource<?, ?> resource) {
        removes.addObject()
                .put("kind", resource.kind().word())
                .put("id", resource.id())
                .put("name", resource.name());
    }

    private void emptied(List<Resource<InboundSpec, InboundStatus>> going) {
        Set<String> ids = going.stream().map(Resource::id).collect(Collectors.toSet());
        Map<String, Long> left = resources.list(Type.INBOUND).stream()
                .filter(i -> !ids.contains(i.id()))
                .collect(Collectors.groupingBy(i -> i.spec().route(), Collectors.counting()));
        going.stream()
                .map(i -> i.spec().route())
                .filter(route -> !route.isEmpty() && !left.containsKey(route))
                .distinct()
                .flatMap(route -> resources.get(Type.ROUTE, route).stream())
                .forEach(r -> effects.add("Route '" + r.name() + "' becomes empty."));
    }

    private void connected(List<Resource<InboundSpec, InboundStatus>> going) {
        int online = going.stream()
                .flatMap(i -> live.metrics().inbound(i.id()).stream())
                .mapToInt(NodeMetrics.InboundMetrics::online)
                .sum();
        if (online > 0) {
            effects.add(online + " connected users are disconnected.");
        }
    }
}
