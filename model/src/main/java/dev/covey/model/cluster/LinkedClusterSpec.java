package dev.covey.model.cluster;

/** Another Covey cluster that is shown here. Its settings are stored on its own masters. */
public record LinkedClusterSpec(RemoteCluster connection) implements ClusterSpec {}
