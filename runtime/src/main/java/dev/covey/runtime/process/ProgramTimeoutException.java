package dev.covey.runtime.process;

import java.io.IOException;

/** A program was killed at its {@link TimeLimit}. It may have done any part of its work. */
public final class ProgramTimeoutException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String output;

    ProgramTimeoutException(String program, TimeLimit limit, String output) {
        super(message(program, limit));
        this.output = output;
    }

    private static String message(String program, TimeLimit limit) {
        long seconds = limit.time().toSeconds();
        return switch (limit) {
            case TimeLimit.Total _ -> "%s did not end within %d s, and was killed.".formatted(program, seconds);
            case TimeLimit.WithoutProgress _ ->
                "%s made no progress for %d s, and was killed.".formatted(program, seconds);
        };
    }

    /** Returns what {@link ExternalProgram#run} had collected until then. */
    public String output() {
        return output;
    }
}
