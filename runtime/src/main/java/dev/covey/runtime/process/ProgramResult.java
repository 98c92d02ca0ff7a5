package dev.covey.runtime.process;

import java.nio.charset.StandardCharsets;

/** The exit code and the output of a program that has ended. Immutable. */
public final class ProgramResult {
    private final int exitCode;
    private final byte[] output;

    ProgramResult(int exitCode, byte[] output) {
        this.exitCode = exitCode;
        this.output = output;
    }

    /** Returns the exit code, or 128 plus the number of the signal that ended the program. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns whether the exit code is 0. */
    public boolean succeeded() {
        return exitCode == 0;
    }

    /** Returns the output as it was written. */
    public byte[] bytes() {
        return output.clone();
    }

    /** Returns the output as UTF-8, without white space at its ends. */
    public String text() {
        return new String(output, StandardCharsets.UTF_8).strip();
    }
}
