package dev.covey.master.platform.server;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.io.InputStream;

/** The body of a request, which must arrive before a deadline. For the handler's thread. */
final class RequestBody extends InputStream {

    private static final long MAX_DISCARDED_BYTES = 64L << 20;

    private final InputStream source;
    private final RequestPermit permit;
    private boolean started;
    private boolean broken;

    RequestBody(InputStream source, RequestPermit permit) {
        this.source = source;
        this.permit = permit;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) {
        if (!started) {
            started = true;
            permit.bodyStarted();
        }
        try {
            int bytes = length == 0 ? 0 : source.read(buffer, offset, length);
            if (bytes < 0) {
                permit.bodyEnded();
            }
            return bytes;
        } catch (IOException | RuntimeException e) {
            broken = true;
            throw HttpErrors.malformed("malformed_http", "The body of the HTTP request is malformed (RFC 9112).");
        }
    }

    /**
     * Reads what the handler has left, and returns whether it reached the end. A client loses the response if its
     * connection is closed while it still sends (RFC 9112, 9.6).
     */
    boolean discardRest() throws IOException {
        try {
            return !broken && (read() < 0 || skip(MAX_DISCARDED_BYTES) < MAX_DISCARDED_BYTES);
        } catch (ProblemException e) {
            return false;
        }
    }
}
