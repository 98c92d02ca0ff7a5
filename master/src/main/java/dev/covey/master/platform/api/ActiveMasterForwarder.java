package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import java.util.Optional;

/** Forwards an API request to the active master on the caller's behalf. Thread-safe; blocks. */
@FunctionalInterface
public interface ActiveMasterForwarder {

    /** Never forwards; for a single master. */
    ActiveMasterForwarder NONE = call -> Optional.empty();

    /**
     * Returns the active master's response, or empty if it is unreachable and nothing was done.
     *
     * @throws dev.covey.model.ProblemException if the outcome is unknown
     */
    Optional<ApiResponse> forward(ApiCall call);
}
