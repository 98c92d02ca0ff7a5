package dev.covey.node.context;

import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;

/** The directory, identity, clock and threads that all components of a node share. */
public record NodeContext(
        DataDirectory directory,
        NodeFile node,
        NodeKeyStore store,
        Clock clock,
        IdGenerator ids,
        TaskRunner tasks,
        NodeImageStore images,
        ClusterTimeEstimate clusterTime) {

    /** Returns a copy for a component that may stop before the node does. */
    public NodeContext with(NodeFile other, TaskRunner ofPart) {
        return new NodeContext(directory, other, store, clock, ids, ofPart, images, clusterTime);
    }
}
