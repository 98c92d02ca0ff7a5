package dev.covey.compose;

import java.io.Serial;

/** Says why a value or a file cannot be read. The message is one or more sentences, and quotes no secret. */
public final class ComposeException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    /** Creates the exception. */
    public ComposeException(String message) {
        super(message);
    }
}
