package dev.covey.e2e.acceptance.masters;

import java.util.Optional;

/**
 * One HTTP request about a user, with its answer: a line of the history that {@link HistoryChecker} checks.
 *
 * @param client from 0 to 63; a client finishes one request before it starts another
 * @param callNanos before the first byte was sent, on the monotonic clock that all clients share
 * @param endNanos after the answer arrived or the client gave up
 * @param status the HTTP status, {@link #NO_ANSWER} or {@link #NOT_SENT}
 * @param staleRead whether the answer said that it may be outdated
 */
record RecordedAttempt(
        int client,
        String master,
        Request request,
        long callNanos,
        long endNanos,
        int status,
        boolean staleRead,
        Optional<User> answerUser) {

    static final int NO_ANSWER = 0;
    static final int NOT_SENT = -1;

    /**
     * What a client asks for. All attempts to get it done share the id, which is sent as {@code Request-Id}.
     *
     * @param key the name of the user
     * @param ifMatch the user as the client saw it, whose ETag it sends
     */
    record Request(String id, String method, String key, Optional<String> note, Optional<User> ifMatch) {}

    /**
     * A user as an answer showed it.
     *
     * @param origin the id of the request that created it, kept in a label
     */
    record User(String name, String origin, long generation, String note, long number, String etag) {}

    boolean succeeded() {
        return status / 100 == 2 && !staleRead;
    }

    /** Whether the request was neither done nor refused, as far as the client knows. */
    boolean failed() {
        return status <= NO_ANSWER || status >= 500 || staleRead;
    }
}
