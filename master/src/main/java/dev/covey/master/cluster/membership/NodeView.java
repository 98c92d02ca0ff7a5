package dev.covey.master.cluster.membership;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.UplinkCounters;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.TrafficQuota;
import dev.covey.runtime.quorum.QuorumMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A node as the API returns it.
 *
 * @param purposes What it may be given as a worker.
 * @param hostFolders The folders of its machine that services may mount.
 * @param standInSeconds How long another master must be lost before this worker takes its place; null: never.
 * @param slow Why a ready node is slow; absent if it is not.
 * @param degraded What it needs on its machine and cannot repair, with the remedy; absent if nothing.
 * @param needsReboot Why its machine needs a reboot, such as a new kernel; absent if it does not.
 * @param trafficQuotaUsage How much of its traffic quota is used; absent without a quota.
 * @param machines What it offers to virtual machines; absent if it cannot run any.
 */
public record NodeView(
        @FlattenedFields ResourceHeader header,
        List<NodeRole> roles,
        List<NodePurpose> purposes,
        List<String> hostFolders,
        String zone,
        List<NodeLink> links,
        String publicAddress,
        NodePorts ports,
        NodeSpec.Availability availability,
        int coefficientMilli,
        Optional<Integer> standInSeconds,
        String keyPin,
        NodeStatus status,
        @OmittedIfEmpty Optional<String> slow,
        @OmittedIfEmpty Optional<String> degraded,
        @OmittedIfEmpty Optional<String> needsReboot,
        boolean active,
        boolean voter,
        Optional<NodeMetrics> live,
        long trafficBytes,
        @FlattenedFields TrafficQuota quota,
        @OmittedIfEmpty Optional<TrafficQuotaUsage> trafficQuotaUsage,
        Optional<ObservedNode.Machines> machines) {
    /**
     * A node's traffic in the current month of its quota.
     *
     * @param usedBytes The traffic that counts against the quota.
     * @param resetsAt When the next month begins.
     * @param networkInterface The interface that is counted; absent until the node reports one with a default route.
     */
    public record TrafficQuotaUsage(long usedBytes, Instant resetsAt, Optional<String> networkInterface) {
        static TrafficQuotaUsage of(TrafficQuota quota, NodeTrafficMonth month) {
            return new TrafficQuotaUsage(
                    quota.usedBytes(month.receivedBytes(), month.sentBytes()),
                    month.resetsAt(),
                    month.counted().map(UplinkCounters::name));
        }
    }

    /** Builds the view of a stored resource. */
    public static NodeView of(Resource<?, ?> resource, NodeSpec spec, ViewContext context) {
        NodeStatus joining = new NodeStatus(
                NodeStatus.State.JOINING, resource.meta().createdAt(), "It has not reported yet.", "", List.of());
        NodeStatus status = resource.status().map(NodeStatus.class::cast).orElse(joining);
        ObservedNode observed = ObservedNode.of(context.resources().view(), resource.id());
        TrafficQuota quota = spec.trafficQuota().orElse(TrafficQuota.NONE);
        return new NodeView(
                ResourceHeader.of(resource, context),
                spec.roles().stream().sorted().toList(),
                spec.purposes().stream().sorted().toList(),
                spec.hostFolders(),
                spec.zone(),
                spec.links(),
                spec.publicAddress(),
                spec.ports(),
                spec.availability(),
                spec.coefficientMilli(),
                spec.standInSeconds(),
                spec.keyPin(),
                status,
                status.slowness(),
                observed.degradation().filter(_ -> status.state() == NodeStatus.State.READY),
                observed.rebootReason(),
                context.quorum().leader().filter(resource.id()::equals).isPresent(),
                context.quorum()
                        .view()
                        .member(resource.id())
                        .filter(QuorumMember::votes)
                        .isPresent(),
                context.metrics().latest(resource.id()),
                UsageMark.of(context.resources().view(), resource.id()).bytes(),
                quota,
                NodeTrafficMonth.of(context.resources().view(), resource.id())
                        .map(month -> TrafficQuotaUsage.of(quota, month)),
                observed.machines());
    }
}
