package dev.covey.master.vpn.subscription.choice;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BrandingSettings;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What all subscriptions of a cluster have in common.
 *
 * @param title shown above the server entries
 * @param supportUrl empty for none
 * @param origins where the cluster answers users
 * @param pools those of all routes, ordered by position and then by name
 */
public record VpnTopology(
        String title,
        String supportUrl,
        BrandingSettings branding,
        LinkOrigins origins,
        List<RoutePool> pools,
        SplitRouting split,
        ZoneId timeZone) {

    /** Copies the list. */
    public VpnTopology {
        pools = List.copyOf(pools);
    }

    /**
     * Reads the topology from the store.
     *
     * @param self id of the node used in subscription URLs; another master is used if it is gone
     */
    public static VpnTopology of(Resources resources, String self) {
        Map<String, Resource<NodeSpec, NodeStatus>> nodes = new HashMap<>();
        resources.list(CoreKinds.NODE).forEach(node -> nodes.put(node.id(), node));
        Map<String, List<InboundCandidate>> byRoute = new HashMap<>();
        for (Resource<InboundSpec, InboundStatus> inbound : resources.list(VpnKinds.INBOUND)) {
            Resource<NodeSpec, NodeStatus> node = nodes.get(inbound.spec().node());
            if (node != null && inbound.spec().settings().listing().listed()) {
                byRoute.computeIfAbsent(inbound.spec().route(), _ -> new ArrayList<>())
                        .add(InboundCandidate.of(inbound, node));
            }
        }
        List<RoutePool> pools = resources.list(VpnKinds.ROUTE).stream()
                .flatMap(route -> RoutePool.allOf(route, byRoute.getOrDefault(route.id(), List.of())))
                .sorted(Comparator.comparingInt(RoutePool::position)
                        .thenComparing(RoutePool::name)
                        .thenComparing(RoutePool::route))
                .toList();
        Optional<Resource<OwnClusterSpec, ClusterStatus>> cluster = resources.ownCluster();
        return new VpnTopology(
                cluster.map(VpnTopology::title).orElse("Covey"),
                cluster.map(c -> c.spec().supportUrl()).orElse(""),
                cluster.map(c -> c.spec().brandingSettings()).orElse(BrandingSettings.NONE),
                LinkOrigins.of(resources, self),
                pools,
                SplitRouting.of(resources),
                resources.timeZone());
    }

    private static String title(Resource<OwnClusterSpec, ClusterStatus> cluster) {
        String title = cluster.spec().profileTitle();
        return title.isBlank() ? cluster.name() : title;
    }
}
