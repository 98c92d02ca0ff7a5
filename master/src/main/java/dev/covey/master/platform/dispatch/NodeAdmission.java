package dev.covey.master.platform.dispatch;

import dev.covey.model.Epoch;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.wire.v1.Register;
import java.time.Duration;
import java.util.Optional;

/** Lets the membership feature decide whether to admit an agent that registers. Called on the dispatcher's thread. */
public interface NodeAdmission {

    /** Returns for how long a node may be unresponsive. */
    Duration nodeTimeout();

    /** Returns whether a member with its pinned key may open the session; otherwise it refuses the session. */
    boolean admit(AgentSession session, Register register, Resource<NodeSpec, NodeStatus> node);

    /** Returns why a recovery may have lost an unknown node's row; empty if the node was certainly removed. */
    Optional<String> whyLeftOutside(String node, Epoch seen);

    /** Records that a member has seen a later incarnation of the cluster. */
    void sawLaterIncarnation(Resource<NodeSpec, NodeStatus> node, Epoch seen);
}
