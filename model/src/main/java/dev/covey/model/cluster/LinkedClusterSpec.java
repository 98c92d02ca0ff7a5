package dev.covey.model.cluster;

/** Another Covey cluster that this cluster's console manages. Its settings are stored on its own masters. */
public record LinkedClusterSpec(RemoteCluster connection) implements ClusterSpec {}
