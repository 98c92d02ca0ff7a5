package dev.covey.cli.output;

import dev.covey.model.ControlSequences;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Splits an instance's output into lines. Not thread-safe. */
public final class LogLines extends OutputStream {

    /** A longer line is passed on in pieces. */
    private static final int MAX_LINE_BYTES = 64 << 10;

    /** Also Unicode's control characters, and what changes the direction of text. */
    private static final Pattern CONTROLS =
            Pattern.compile(ControlSequences.ASCII + "|[\\u0080-\\u009f\\u202a-\\u202e\\u2066-\\u2069]");

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Consumer<String> lines;

    /** Passes each line on, without its end. */
    public LogLines(Consumer<String> lines) {
        this.lines = lines;
    }

    /** Returns a line without escape sequences and control characters, with which it could take over a terminal. */
    public static String printable(String line) {
        return line.chars().allMatch(c -> c >= ' ' && c < 0x7f)
                ? line
                : CONTROLS.matcher(line).replaceAll("");
    }

    @Override
    public void write(int value) {
        if (value != '\n') {
            line.write(value);
        }
        if (value == '\n' || line.size() >= MAX_LINE_BYTES) {
            passOn();
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }

    /** Passes on a last line that has no end. */
    @Override
    public void close() {
        if (line.size() > 0) {
            passOn();
        }
    }

    private void passOn() {
        lines.accept(line.toString(StandardCharsets.UTF_8));
        line.reset();
    }
}
