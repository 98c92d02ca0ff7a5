package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;

/** Forwards an API request to a linked cluster on the caller's behalf. Thread-safe; blocks. */
@FunctionalInterface
public interface LinkedClusterForwarder {

    /**
     * Returns the linked cluster's response.
     *
     * @throws dev.covey.model.ProblemException if there is none
     */
    ApiResponse forward(ApiCall call, Resource<ClusterSpec, ClusterStatus> cluster);
}
