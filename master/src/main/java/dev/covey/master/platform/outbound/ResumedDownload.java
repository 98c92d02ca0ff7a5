package dev.covey.master.platform.outbound;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The body of a file, which goes on where it stopped if the connection breaks or stalls. The file may have changed
 * meanwhile, so the caller must verify the whole, as with a checksum. For one thread; blocks.
 */
public final class ResumedDownload extends InputStream {

    /** Bounds the time that a server can take by sending a few bytes on each connection. */
    private static final int MAX_CONNECTIONS = 100;

    private final Source source;
    private final long announcedBytes;
    private OutboundResponse response;
    private int connections = 1;
    private long position;
    private long toSkip;

    /** Asks for the file. */
    @FunctionalInterface
    public interface Source {
        /**
         * Returns a response with the status 200 or 206, or throws with the service's explanation.
         *
         * @param offset for {@link OutboundRequest#from}
         */
        OutboundResponse open(long offset) throws IOException;
    }

    /** Opens the first connection. */
    public ResumedDownload(Source source) throws IOException {
        this.source = source;
        this.response = source.open(0);
        this.announcedBytes = response.announcedBytes();
    }

    /** Returns the size that the server has announced; negative if it has not. */
    public long announcedBytes() {
        return announcedBytes;
    }

    /** Copies the file, and fails if it has more than so many bytes. */
    public void copyTo(OutputStream out, long maxBytes) throws IOException {
        OutboundResponse.copy(this, out, maxBytes);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        for (int failures = 1; ; failures++) {
            try {
                InputStream body = response.body();
                body.skipNBytes(toSkip);
                toSkip = 0;
                int count = body.read(buffer, offset, length);
                position += Math.max(count, 0);
                return count;
            } catch (IOException e) {
                if (failures == OutboundRetries.ATTEMPTS || connections == MAX_CONNECTIONS || response.isOverdue()) {
                    throw response.describe(e);
                }
            }
            reconnect(failures);
        }
    }

    private void reconnect(int failures) throws IOException {
        response.close();
        OutboundRetries.pause(OutboundRetries.backoff(failures));
        connections++;
        response = source.open(position);
        // A server without ranges sends the file from its start.
        toSkip = response.status() == 206 ? 0 : position;
    }

    @Override
    public void close() {
        response.close();
    }
}
