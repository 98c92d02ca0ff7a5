package dev.covey.runtime.store;

import dev.covey.model.Sha256Digests;

/**
 * An idempotency key: the store records the outcome under (caller, id) and returns it instead of applying a request
 * twice. Rejected transactions are not recorded, so they can be rebuilt and resent with the same id. (Preconditions
 * guard against an earlier attempt that arrives late.)
 *
 * <p>Old ids are eventually pruned. {@code since} distinguishes a new id from a pruned one, because the request can
 * only have been applied after that revision.
 *
 * @param caller the id's owner; ids are scoped per caller
 * @param id unique for the caller
 * @param fingerprint hash of the request; reusing an id with another fingerprint is rejected
 * @param since a revision from before the first attempt
 */
public record RequestId(String caller, String id, long fingerprint, long since) {

    /** An id for a body, with the fingerprint taken from the body. */
    public static RequestId of(String caller, String id, byte[] body, long since) {
        return new RequestId(caller, id, fingerprint(body), since);
    }

    /** The first eight bytes of the SHA-256 of a body. */
    public static long fingerprint(byte[] body) {
        byte[] digest = Sha256Digests.sha256(body);
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = value << 8 | (digest[i] & 0xff);
        }
        return value;
    }
}
