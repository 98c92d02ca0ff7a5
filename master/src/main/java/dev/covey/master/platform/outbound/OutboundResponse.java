package dev.covey.master.platform.outbound;

import dev.covey.runtime.task.Deadline;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Optional;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;

/** The response to an {@link OutboundRequest}. Closing it ends the connection at once. For one thread; blocks. */
public final class OutboundResponse implements AutoCloseable {

    private final ClassicHttpResponse response;
    private final Deadline deadline;
    private final Runnable abort;

    OutboundResponse(ClassicHttpResponse response, Deadline deadline, Runnable abort) {
        this.response = response;
        this.deadline = deadline;
        this.abort = abort;
    }

    static OutboundException describe(IOException failure, Deadline deadline) {
        return OutboundException.of(deadline.hasPassed() ? new InterruptedIOException() : failure);
    }

    /** Returns the HTTP status. */
    public int status() {
        return response.getCode();
    }

    /** Returns the first value of a header. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue);
    }

    /** Returns the size of the body that the server has announced; negative if it has not. */
    public long announcedBytes() {
        HttpEntity body = response.getEntity();
        return body == null ? 0 : body.getContentLength();
    }

    /** Reads the next piece of the body and returns its length; negative at the end. A body that is cut off fails. */
    public int read(byte[] buffer) throws OutboundException {
        try {
            HttpEntity body = response.getEntity();
            return body == null ? -1 : body.getContent().read(buffer);
        } catch (IOException e) {
            throw describe(e, deadline);
        }
    }

    /** Returns the body as a stream, which ends with this response. */
    public InputStream body() throws IOException {
        HttpEntity body = response.getEntity();
        return body == null ? InputStream.nullInputStream() : body.getContent();
    }

    /** Copies the body, and fails if it has more than so many bytes. */
    public void copyTo(OutputStream out, long maxBytes) throws IOException {
        byte[] buffer = new byte[64 << 10];
        long total = 0;
        for (int count = read(buffer); count >= 0; count = read(buffer)) {
            total += count;
            if (total > maxBytes) {
                throw new OutboundException("its answer is larger than %d KiB".formatted(maxBytes >> 10));
            }
            out.write(buffer, 0, count);
        }
    }

    /** Reads the whole body, and fails if it has more than so many bytes. */
    public byte[] bytes(int maxBytes) throws OutboundException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try {
            copyTo(content, maxBytes);
        } catch (IOException e) {
            throw OutboundException.of(e);
        }
        return content.toByteArray();
    }

    @Override
    public void close() {
        abort.run();
    }
}
