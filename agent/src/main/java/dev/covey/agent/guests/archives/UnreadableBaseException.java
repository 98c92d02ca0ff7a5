package dev.covey.agent.guests.archives;

import java.io.IOException;

/** The earlier backup that an archive refers to is gone, or does not have the data that the sender expects. */
final class UnreadableBaseException extends IOException {
    private static final long serialVersionUID = 1;

    UnreadableBaseException(IOException cause) {
        super(cause);
    }

    UnreadableBaseException(String message) {
        super(message);
    }
}
