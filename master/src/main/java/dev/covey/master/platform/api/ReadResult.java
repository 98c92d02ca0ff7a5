package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import dev.covey.runtime.resource.Resources;
import java.util.OptionalLong;

/**
 * The view of the store that an API response is built from, and how stale it is.
 *
 * @param staleSeconds its maximum age; empty if it is up to date
 */
public record ReadResult(Resources resources, OptionalLong staleSeconds) {

    /** Response header with the revision that was read. */
    public static final String REVISION = "Covey-Revision";

    private static final String STALE = "Covey-Stale-Seconds";

    /** Whether a majority has confirmed that this is up to date. */
    public boolean confirmed() {
        return staleSeconds.isEmpty();
    }

    /** Returns the response with revision and staleness headers added. */
    public ApiResponse mark(ApiResponse response) {
        ApiResponse marked =
                response.with(REVISION, String.valueOf(resources.view().revision()));
        return staleSeconds.isPresent() ? marked.with(STALE, String.valueOf(staleSeconds.getAsLong())) : marked;
    }
}
