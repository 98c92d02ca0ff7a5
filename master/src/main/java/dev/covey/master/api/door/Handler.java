package dev.covey.master.api.door;

import dev.covey.master.api.http.Response;

/**
 * Handles the calls to one API endpoint. Rejects a call by throwing {@link
 * dev.covey.model.ProblemException}. May block.
 */
@FunctionalInterface
public interface Handler {

    /** Returns the response to a call. */
    Response handle(Call call);
}
