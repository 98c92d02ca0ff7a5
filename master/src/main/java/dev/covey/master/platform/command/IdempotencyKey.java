package dev.covey.master.platform.command;

/**
 * Identifies a request so that it is applied at most once, however often it is retried.
 *
 * @param id unique per caller, 1-128 characters
 * @param body the request's content, in any format
 */
@SuppressWarnings("ArrayRecordComponent") // only hashed
public record IdempotencyKey(String id, byte[] body) {}
