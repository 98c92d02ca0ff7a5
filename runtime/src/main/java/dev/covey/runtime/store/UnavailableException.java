package dev.covey.runtime.store;

import java.io.Serial;

/**
 * Thrown when the store cannot confirm leadership: there is no quorum or leader, or this member does not lead. Nothing
 * was changed.
 */
public final class UnavailableException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    /** Creates an exception with a human-readable message. */
    public UnavailableException(String message) {
        super(message, null, false, false);
    }
}
