package dev.covey.model.cluster.nodes;

/** A specification of something that exists only on one node. It is deleted with that node. */
public interface NodePart {
    /** Returns the id of its node. */
    String node();
}
