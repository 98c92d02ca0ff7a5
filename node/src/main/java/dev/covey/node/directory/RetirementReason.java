package dev.covey.node.directory;

/** Why a node has ended for good. Every reason erases its secrets; they differ in what stays. */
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
