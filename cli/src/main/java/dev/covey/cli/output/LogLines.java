package dev.covey.cli.output;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Splits an instance's output into lines, so that those of several instances do not mix. Not thread-safe. */
public final class LogLines extends OutputStream {

    /** A longer line is passed on in pieces. */
    private static final int MAX_LINE_BYTES = 64 << 10;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Consumer<String> lines;

    /** Passes each line on, without its end. */
    public LogLines(Consumer<String> lines) {
        this.lines = lines;
    }

    /**
     * Returns the lines of {@code latest} that follow what was {@code printed}. Logs have no positions, so the longest
     * overlap decides.
     */
    public static <T> List<T> after(List<T> printed, List<T> latest) {
        int best = 0;
        int from = 0;
        for (int end = 1; end <= latest.size(); end++) {
            int length = 0;
            while (length < Math.min(end, printed.size())
                    && latest.get(end - 1 - length).equals(printed.get(printed.size() - 1 - length))) {
                length++;
            }
            if (length > best) {
                best = length;
                from = end;
            }
        }
        return latest.subList(from, latest.size());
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
