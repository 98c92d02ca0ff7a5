package dev.covey.master.cluster.membership;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.RouteSpec;
import dev.covey.model.RouteStatus;
import dev.covey.model.Type;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the effects of a deletion for {@code ?plan=true}, without changing anything. Not thread-safe. */
public final class DeletionPlanner {

    private final Resources resources;
    private final LiveState live;
    private final List<Resource<?, ?>> removes = new ArrayList<>();
    private final List<String> effects = new ArrayList<>();

    public DeletionPlanner(Resources resources, LiveState live) {
        this.resources = resources;
        this.live = live;
    }

    PlanView node(Resource<NodeSpec, NodeStatus> node) {
        describe(node);
        return PlanView.deletion(removes, effects).checkedBy(() -> checkRemovable(node, false));
    }

    PlanView compromised(Resource<NodeSpec, NodeStatus> node, CompromiseResponse response) {
        describe(node);
        effects.addAll(response.describe(resources, node));
        return PlanView.deletion(removes, effects).checkedBy(() -> checkRemovable(node, true));
    }

    private void describe(Resource<NodeSpec, NodeStatus> node) {
        List<Resource<InboundSpec, InboundStatus>> inbounds = DeleteNode.inbounds(resources, node.id());
        removes.add(node);
        removes.addAll(inbounds);
        List<Resource<InboundSpec, InboundStatus>> chains = resources.stream(Type.INBOUND)
                .filter(inbound -> inbound.spec().settings().hops().contains(node.id()))
                .toList();
        chains.forEach(chain -> effects.add(
                "The chain of inbound '%s' breaks at hop %d, and carries no traffic until you change its hops."
                        .formatted(chain.name(), chain.spec().settings().hops().indexOf(node.id()) + 2)));
        resources.list(Type.VOLUME).stream()
                .filter(volume ->
                        PlacedVolume.of(resources, volume).replicaNode().equals(Optional.of(node.id())))
                .forEach(volume ->
                        effects.add("Volume '%s' loses its replica, and is degraded until you give it a new one."
                                .formatted(volume.name())));
        emptied(inbounds);
        connected(Stream.concat(inbounds.stream(), chains.stream()).toList());
        if (node.spec().mayVote()) {
            effects.add(oneLess(node));
        }
    }

    /** Returns the effects of demoting a master to worker. */
    PlanView master(Resource<NodeSpec, NodeStatus> node) {
        effects.add(
                "Node '%s' continues as a worker; its copy of the database and its master keys".formatted(node.name())
                        + " are deleted.");
        effects.add(oneLess(node));
        QuorumView group = live.quorum().view();
        if (group.leader().filter(node.id()::equals).isPresent()) {
            effects.add("It is the active master and hands over to another one first.");
        }
        return PlanView.deletion(removes, effects).checkedBy(() -> checkRemovable(node, false));
    }

    private String oneLess(Resource<NodeSpec, NodeStatus> node) {
        VoterRemovalCheck.ToleranceChange change =
                new VoterRemovalCheck(live.quorum().view(), resources).of(node);
        String tolerance = change.after() == change.before()
                ? ""
                : "; it may lose %d more instead of %d".formatted(change.after(), change.before());
        return "The cluster has one %s less%s.".formatted(VoterRemovalCheck.word(node.spec()), tolerance);
    }

    private void checkRemovable(Resource<NodeSpec, NodeStatus> node, boolean abandon) {
        DeleteNode.check(resources, node, "");
        if (!abandon) {
            DeleteNode.checkEmpty(resources, node);
        }
        if (node.spec().mayVote()) {
            new VoterRemovalCheck(live.quorum().view(), resources).check(node, false);
        }
    }

    public PlanView inbound(Resource<InboundSpec, InboundStatus> inbound) {
        removes.add(inbound);
        emptied(List.of(inbound));
        connected(List.of(inbound));
        return PlanView.deletion(removes, effects);
    }

    public PlanView route(Resource<RouteSpec, RouteStatus> route) {
        removes.add(route);
        long inbounds = resources.list(Type.INBOUND).stream()
                .filter(i -> i.spec().route().equals(route.id()))
                .count();
        if (inbounds > 0) {
            effects.add(PluralForms.count(inbounds, "inbound stays", "inbounds stay")
                    + " without a route, hidden from users.");
        }
        long users = resources.stream(Type.USER)
                .filter(u -> u.spec().settings().routes().equals(List.of(route.id())))
                .count();
        if (users > 0) {
            effects.add(PluralForms.count(users, "user") + " may use this route only and will be left with none.");
        }
        return PlanView.deletion(removes, effects);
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
