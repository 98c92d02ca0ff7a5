package dev.covey.agent.guests.logs;

import java.io.IOException;
import java.io.InputStream;

/** Splits bytes into lines at each newline, and at nothing else. For one thread. */
public final class LineSplitter {
    /** Receives a line without its newline. The buffer is used again afterwards. */
    @FunctionalInterface
    public interface Sink {
        void accept(byte[] buffer, int from, int to) throws IOException;
    }

    /** More than any line of an engine's log or of the archive. A longer one is passed on in pieces. */
    private static final int BUFFER_BYTES = 256 << 10;

    private LineSplitter() {}

    /** Passes on the complete lines of a stream, and returns how many bytes those had. */
    public static long split(InputStream in, Sink sink) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long consumed = 0;
        int filled = 0;
        for (int read = in.read(buffer); read > 0; read = in.read(buffer, filled, buffer.length - filled)) {
            int start = 0;
            for (int at = filled; at < filled + read; at++) {
                if (buffer[at] == '\n') {
                    sink.accept(buffer, start, at);
                    start = at + 1;
                }
            }
            filled += read;
            if (start == 0 && filled == buffer.length) {
                sink.accept(buffer, 0, filled);
                start = filled;
            }
            System.arraycopy(buffer, start, buffer, 0, filled - start);
            filled -= start;
            consumed += start;
        }
        return consumed;
    }

    /** Returns the position of the first byte with this value in a range; the range's end if there is none. */
    public static int indexOf(byte[] buffer, int from, int to, char wanted) {
        int at = Math.min(from, to);
        while (at < to && buffer[at] != wanted) {
            at++;
        }
        return at;
    }
}
