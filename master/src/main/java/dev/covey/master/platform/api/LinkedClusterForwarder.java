package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Resource;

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
