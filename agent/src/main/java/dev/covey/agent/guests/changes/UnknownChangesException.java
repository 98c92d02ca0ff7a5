package dev.covey.agent.guests.changes;

import java.io.IOException;

/** A write may have been missed, so only a comparison of the entire disk finds what has changed. */
public final class UnknownChangesException extends IOException {
    private static final long serialVersionUID = 1;

    /** Creates the exception, with a message for users. */
    public UnknownChangesException() {
        super("The worker has lost track of the volume's changes. Try again.");
    }
}
