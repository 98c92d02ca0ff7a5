package dev.covey.master.platform.command;

/**
 * Identifies a request so that it is applied at most once, however often it is retried.
 *
 * @param id unique per caller, 1-128 characters
 * @param body the request's content, in any format
 * @param remote whether the request came over the network, where a delayed copy can arrive after the answer. Such a
 *     request is remembered even if it changes nothing, so that the copy cannot undo later changes.
 */
@SuppressWarnings("ArrayRecordComponent") // only hashed
public record IdempotencyKey(String id, byte[] body, boolean remote) {

    /** Creates the key of a request that this master makes itself. */
    public IdempotencyKey(String id, byte[] body) {
        this(id, body, false);
    }
}
