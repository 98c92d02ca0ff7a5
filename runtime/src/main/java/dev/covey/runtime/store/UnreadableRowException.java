package dev.covey.runtime.store;

import dev.covey.model.Problem;
import java.io.Serial;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Thrown when a row cannot be decoded. It is no {@link ProblemException}, so that no caller takes the row for a missing
 * one or for a refusal. It has no stack trace.
 */
public final class UnreadableRowException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final transient StoreRow row;
    private final transient Function<byte[], ?> decoder;
    private final String reason;

    UnreadableRowException(StoreRow row, Function<byte[], ?> decoder, String reason) {
        super("The stored row %s is unreadable. %s".formatted(row.key(), reason), null, false, false);
        this.row = row;
        this.decoder = decoder;
        this.reason = reason;
    }

    /** Returns the row as it was read. */
    public StoreRow row() {
        return row;
    }

    /** Returns a sentence about the fault, without any content of the row. */
    public String reason() {
        return reason;
    }

    /** Throws a {@link ProblemException} unless this content would be readable in the row. */
    public void checkReplacement(byte[] content) {
        var _ = decoder.apply(content);
    }

    /** Returns whether the row still has the unreadable content. */
    public boolean persistsIn(StoreView view) {
        return view.get(row.key())
                .filter(now -> Arrays.equals(now.value(), row.value()))
                .isPresent();
    }

    /** Returns what to tell a caller whose request needs the row. */
    public Problem problem() {
        return new Problem.Conflict("unreadable_row", getMessage() + " See 'covey repair list'.");
    }
}
