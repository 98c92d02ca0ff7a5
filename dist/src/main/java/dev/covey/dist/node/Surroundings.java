package dev.covey.dist.node;

import dev.covey.dist.directory.DataDirectory;
import dev.covey.dist.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;

/** The directory, identity, clock and threads that all components of a node share. */
record Surroundings(
        DataDirectory directory,
        NodeFile node,
        Identity identity,
        Clock clock,
        IdGenerator ids,
        TaskRunner tasks,
        Images images) {

    /** Returns a copy for a component that may stop before the node does. */
    Surroundings with(NodeFile other, TaskRunner ofPart) {
        return new Surroundings(directory, other, identity, clock, ids, ofPart, images);
    }
}
