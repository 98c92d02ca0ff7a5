package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.model.Resource;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes how operations on a node, such as a drain, affect the inbounds that users connect to on that node.
 *
 * @param metrics says how many users are connected
 */
public record InboundWorkload(ClusterMetrics metrics) implements WorkloadKind {
    @Override
    public String title() {
        return "Inbound";
    }

    @Override
    public WorkloadOutcomes outcomes() {
        return new WorkloadOutcomes(
                "Keeps its connections.",
                "Its connections end. It serves again when the node is back.",
                "Leaves all subscriptions. Connected users stay.",
                "Is deleted.",
                "Leaves all subscriptions until the node returns.",
                "Serves the users that the backup has.");
    }

    @Override
    public Stream<String> namesOn(Resources resources, String node) {
        return inboundsOn(resources, node).stream().map(Resource::name);
    }

    @Override
    public List<String> removalEffects(Resources resources, String node) {
        var planner = new VpnDeletionPlanner(resources, metrics);
        var passing = resources.list(VpnKinds.INBOUND).stream()
                .filter(inbound -> inbound.spec().passes(node))
                .toList();
        return Stream.of(
                        planner.emptiedRoutes(inboundsOn(resources, node)),
                        planner.disconnectedUsers(passing),
                        planner.brokenExits(passing))
                .flatMap(effects -> effects)
                .toList();
    }

    /** Returns the inbounds that users connect to on the node with this id. */
    public static List<Resource<InboundSpec, InboundStatus>> inboundsOn(Resources resources, String node) {
        return resources.list(VpnKinds.INBOUND).stream()
                .filter(inbound -> inbound.spec().node().equals(node))
                .toList();
    }
}
