package dev.covey.node.directory;

/**
 * The reason why a node is permanently retired. The node's secrets are erased in every case, but the reasons differ in
 * what else is kept.
 */
public enum RetirementReason {
    /** Its instances, images and own key stay for a restored cluster. */
    CLUSTER_DELETED("cluster-deleted"),
    /** A recovered cluster does not know the worker. Its instances may be the only copy, and stay. */
    LEFT_OUTSIDE("left-outside"),
    /** An administrator removed it. Only the data of volumes stays. */
    REMOVED("removed");

    private final String fileName;

    RetirementReason(String fileName) {
        this.fileName = fileName;
    }

    /** The file in the data directory that records the reason and holds the notice. */
    String fileName() {
        return fileName;
    }
}
