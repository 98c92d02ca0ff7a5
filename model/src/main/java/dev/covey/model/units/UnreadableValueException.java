package dev.covey.model.units;

import java.io.Serial;

/** Says why a text is not a size, a duration or a date. The message follows the name of the field, or the text. */
public final class UnreadableValueException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    UnreadableValueException(String reason) {
        super(reason, null, false, false);
    }

    /** Returns the end of a sentence, such as {@code must be a duration such as 30m.} */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
