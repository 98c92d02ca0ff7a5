package dev.covey.agent.guests.archives;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/** A stream that runs a check after each read, and releases its source when it is closed. */
final class CheckedInput extends InputStream {
    private final InputStream in;
    private final Check check;
    private final Closeable origin;

    /** Fails a read by throwing. */
    @FunctionalInterface
    interface Check {
        void after(int count) throws IOException;
    }

    CheckedInput(InputStream in, Check check, Closeable origin) {
        this.in = in;
        this.check = check;
        this.origin = origin;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        int count = in.read(to, offset, length);
        check.after(count);
        return count;
    }

    @Override
    public void close() throws IOException {
        try (origin) {
            in.close();
        }
    }
}
