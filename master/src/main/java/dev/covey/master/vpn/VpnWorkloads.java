package dev.covey.master.vpn;

import dev.covey.master.cluster.workloads.NamedResources;
import dev.covey.master.cluster.workloads.ProductWorkloads;
import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.vpn.inbounds.HopWorkload;
import dev.covey.master.vpn.inbounds.InboundWorkload;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/** Tells the cluster core how the VPN uses the nodes and the cluster. */
record VpnWorkloads(ClusterMetrics metrics) implements ProductWorkloads {
    @Override
    public List<WorkloadKind> kinds() {
        return List.of(new InboundWorkload(metrics), new HopWorkload());
    }

    @Override
    public Stream<Resource<?, ?>> needing(NodePurpose purpose, Resources resources, String node) {
        return resources.stream(VpnKinds.INBOUND)
                .filter(inbound -> switch (purpose) {
                    case VPN -> inbound.spec().passes(node);
                    case BALANCER ->
                        inbound.spec().node().equals(node)
                                && inbound.spec().settings().site().ownSite();
                    case INSTANCES -> false;
                })
                .map(inbound -> inbound);
    }

    @Override
    public Stream<String> failedOn(Resources resources, String node) {
        return InboundWorkload.inboundsOn(resources, node).stream()
                .filter(inbound -> inbound.status()
                        .filter(status -> status.state() == InboundStatus.State.FAILED)
                        .isPresent())
                .map(Resource::id);
    }

    @Override
    public Stream<String> impaired(Resources resources) {
        return resources.stream(VpnKinds.INBOUND)
                .filter(inbound -> inbound.spec().settings().enabled())
                .filter(inbound -> inbound.status()
                        .filter(status -> status.state() == InboundStatus.State.ACTIVE)
                        .isEmpty())
                .map(inbound -> "inbound '%s'".formatted(inbound.name()));
    }

    @Override
    public List<NamedResources> exposedBy(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        return List.of(
                NamedResources.when(
                        !resources.view().ids(VpnKinds.USER).isEmpty(),
                        "Its VPN credentials work on no other server, but the subscription URLs that apps sent to it do."
                                + " Replace those with 'covey user revoke'."),
                NamedResources.of(
                        "Imported secrets that it had also work on the other servers of their routes. End them with 'covey user retire-secrets', and replace the certificates of these panels: %s.",
                        resources.stream(VpnKinds.PANEL)));
    }

    @Override
    public Stream<Resource<?, ?>> deletedWithCluster(Resources resources, int most) {
        return Stream.concat(
                resources.stream(VpnKinds.INBOUND).limit(most),
                resources.stream(VpnKinds.USER).limit(most));
    }

    @Override
    public List<String> clusterDeletionEffects(Resources resources) {
        int inbounds = resources.view().ids(VpnKinds.INBOUND).size();
        int users = resources.view().ids(VpnKinds.USER).size();
        return inbounds + users == 0
                ? List.of()
                : List.of("Inbounds (%d) close, and users (%d) lose access.".formatted(inbounds, users));
    }
}
