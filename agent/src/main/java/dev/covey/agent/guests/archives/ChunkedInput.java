package dev.covey.agent.guests.archives;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A stream whose content is produced piece by piece. For one thread. */
abstract class ChunkedInput extends InputStream {
    private ByteBuffer current = ByteBuffer.allocate(0);

    /** Returns the next piece, which stays valid until the next call; empty at the end and after it. */
    abstract Optional<ByteBuffer> nextChunk() throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public final int read(byte[] to, int offset, int length) throws IOException {
        while (!current.hasRemaining() && length > 0) {
            Optional<ByteBuffer> next = nextChunk();
            if (next.isEmpty()) {
                return -1;
            }
            current = next.get();
        }
        int count = Math.min(length, current.remaining());
        current.get(to, offset, count);
        return count;
    }
}
