package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.vpn.InboundHop;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.runtime.ids.IdGenerator;

/**
 * Gives each hop of a new or changed inbound its port and key. A worker that stays in the chain keeps its port and key.
 */
record HopPlanner(StoreSealer seals) {

    InboundSpec complete(InboundSpec spec, ResourceChange change) {
        return spec.withHops(spec.settings().chain().hops().stream()
                .map(node -> hop(node, spec, change))
                .toList());
    }

    private InboundHop hop(String id, InboundSpec spec, ResourceChange change) {
        int wanted = spec.settings().chain().hopPort();
        boolean removed = change.resources().get(CoreKinds.NODE, id).isEmpty();
        return spec.hops().stream()
                .filter(hop -> hop.node().equals(id) && (wanted == 0 || wanted == hop.port() || removed))
                .findFirst()
                .orElseGet(() -> create(change.resources().require(CoreKinds.NODE, id), wanted, change));
    }

    private InboundHop create(Resource<NodeSpec, NodeStatus> node, int wanted, ResourceChange change) {
        FieldChecks.require(
                node.spec().worker(), "hops", "must name workers, and '%s' is not one.".formatted(node.name()));
        NodePurpose.VPN.require("hops", node);

        IdGenerator ids = change.context().ids();
        RealityKeys keys = RealityKeys.generate(ids::secret);
        return new InboundHop(
                node.id(),
                wanted == 0 ? InboundPorts.next(change.resources(), node, false) : wanted,
                seals.seal(change.key().specRow(), keys.privateKey()),
                keys.publicKey(),
                RealityKeys.shortId(ids::secret));
    }
}
