package dev.covey.master.cluster.upgrade;

import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.QuorumView;
import java.util.Comparator;

/** A node's place in the order of an upgrade. Witnesses and observers count as standbys. */
enum UpgradeRole {
    STANDBY,
    WORKER,
    ACTIVE;

    static UpgradeRole of(Resource<NodeSpec, NodeStatus> node, QuorumView quorum) {
        if (quorum.leader().filter(node.id()::equals).isPresent()) {
            return ACTIVE;
        }
        return quorum.member(node.id()).isPresent() ? STANDBY : WORKER;
    }

    static Comparator<Resource<NodeSpec, NodeStatus>> order(QuorumView quorum) {
        return Comparator.comparing((Resource<NodeSpec, NodeStatus> node) -> of(node, quorum))
                .thenComparing(Resource::name);
    }
}
