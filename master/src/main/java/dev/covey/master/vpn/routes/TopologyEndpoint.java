package dev.covey.master.vpn.routes;

import dev.covey.master.cluster.membership.NodeView;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.vpn.inbounds.InboundView;
import dev.covey.master.vpn.routes.RouteKind.RouteView;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Serves the graph that the console's map draws: nodes, their inbounds, and the routes of those inbounds. */
public record TopologyEndpoint(CommandExecutor executor) {
    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return ApiEndpoint.live(
                ApiEndpoint.SELF + "/topology",
                AccessLevel.VIEWER,
                EndpointDoc.reads(
                        "overview",
                        "Returns the topology of masters, workers, inbounds and routes.",
                        TopologyView.class),
                this::topology);
    }

    private ApiResponse topology(ApiCall call) {
        ReadResult result = executor.reading(call);
        Resources resources = result.resources();
        ViewContext views = new ViewContext(result, executor.live());
        List<InboundView> inbounds = new ArrayList<>();
        List<Edge> edges = new ArrayList<>();
        for (Resource<InboundSpec, InboundStatus> inbound : resources.list(VpnKinds.INBOUND)) {
            inbounds.add(InboundView.of(inbound, inbound.spec(), views));
            edges.add(new Edge("node/" + inbound.spec().node(), inbound.key().toString()));
            if (!inbound.spec().route().isEmpty()) {
                edges.add(new Edge(
                        inbound.key().toString(), "route/" + inbound.spec().route()));
            }
        }
        var routes = resources.list(VpnKinds.ROUTE).stream()
                .map(route -> RouteView.of(route, route.spec(), views))
                .toList();
        return result.mark(ApiResponse.json(new TopologyView(
                nodes(views, NodeSpec::mayVote),
                nodes(views, NodeSpec::worker),
                inbounds,
                routes,
                edges,
                resources.view().revision())));
    }

    private static List<NodeView> nodes(ViewContext views, Predicate<NodeSpec> which) {
        return views.resources().list(CoreKinds.NODE).stream()
                .filter(node -> which.test(node.spec()))
                .map(node -> NodeView.of(node, node.spec(), views))
                .toList();
    }

    /** The cluster's nodes, inbounds and routes as a graph. */
    record TopologyView(
            List<NodeView> masters,
            List<NodeView> workers,
            List<InboundView> inbounds,
            List<RouteView> routes,
            List<Edge> edges,
            long revision) {}

    /** An edge between two resource keys. */
    record Edge(String from, String to) {}
}
