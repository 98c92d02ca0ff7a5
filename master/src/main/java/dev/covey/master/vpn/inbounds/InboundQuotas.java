package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the traffic quotas of an inbound's workers to its status. */
final class InboundQuotas {
    private InboundQuotas() {}

    /** Makes an active inbound unavailable if any worker of its chain has used up its quota. */
    static InboundStatus apply(InboundStatus status, InboundSpec spec, Resources resources) {
        if (status.state() != InboundStatus.State.ACTIVE) {
            return status;
        }
        return Stream.concat(Stream.of(spec.node()), spec.settings().chain().hops().stream())
                .filter(node -> NodeTrafficMonth.of(resources.view(), node)
                        .filter(NodeTrafficMonth::exhausted)
                        .isPresent())
                .flatMap(node -> resources.get(CoreKinds.NODE, node).stream())
                .findFirst()
                .map(node -> new InboundStatus(
                        InboundStatus.State.UNAVAILABLE,
                        "Node '%s' has used up its traffic quota.".formatted(node.name()),
                        status.observedGeneration(),
                        Optional.of(InboundStatus.Reason.OVER_QUOTA)))
                .orElse(status);
    }
}
