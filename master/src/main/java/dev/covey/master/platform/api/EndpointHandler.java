package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;

/**
 * Handles the calls to one API endpoint. Rejects a call by throwing {@link dev.covey.model.ProblemException}. May
 * block.
 */
@FunctionalInterface
public interface EndpointHandler {

    /** Returns the response to a call. */
    ApiResponse handle(ApiCall call);
}
