package dev.covey.master.cluster.membership.nodes;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.platform.command.Command;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/** Handles the exposed secrets of a node that is removed because somebody else controls it. Thread-safe. */
public interface CompromiseResponse {

    /** Returns sentences about what Covey will replace, and about what an administrator must. */
    List<String> describe(Resources resources, Resource<NodeSpec, NodeStatus> node);

    /** Returns a command that runs the removal and, in the same transaction, starts the operation that follows it. */
    Command after(DeleteNode removal);
}
