package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.model.Resource;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes how operations on a node, such as a drain, affect the chains in which the node is a hop after the entry.
 */
public record HopWorkload() implements WorkloadKind {
    @Override
    public String title() {
        return "Hop of inbound";
    }

    @Override
    public WorkloadOutcomes outcomes() {
        return new WorkloadOutcomes(
                "Keeps its connections.",
                "The chain carries no traffic until the node is back.",
                "The inbound leaves all subscriptions. Connected users stay.",
                "The inbound leaves all subscriptions until you change its hops.",
                "The inbound leaves all subscriptions until the node returns. Traffic never skips a hop.",
                "Serves the chain that the backup has.");
    }

    @Override
    public Stream<String> namesOn(Resources resources, String node) {
        return chains(resources, node).map(Resource::name);
    }

    @Override
    public List<String> removalEffects(Resources resources, String node) {
        return chains(resources, node)
                .map(chain -> "The chain of inbound '%s' breaks at hop %d."
                        .formatted(
                                chain.name(),
                                chain.spec().settings().chain().hops().indexOf(node) + 2))
                .toList();
    }

    private static Stream<Resource<InboundSpec, InboundStatus>> chains(Resources resources, String node) {
        return resources.list(VpnKinds.INBOUND).stream()
                .filter(inbound -> inbound.spec().settings().chain().hops().contains(node));
    }
}
