package dev.covey.master.platform.outbound;

import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.Deadline;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import tools.jackson.databind.JsonNode;

/** The response to an {@link OutboundRequest}. Closing it ends the connection at once. For one thread; blocks. */
public final class OutboundResponse implements AutoCloseable, OutboundRetries.ResponseHead {

    private static final int MAX_EXPLANATION_BYTES = 300;

    private final ClassicHttpResponse response;
    private final URI url;
    private final Deadline deadline;
    private final Runnable abort;

    OutboundResponse(ClassicHttpResponse response, URI url, Deadline deadline, Runnable abort) {
        this.url = url;
        this.response = response;
        this.deadline = deadline;
        this.abort = abort;
    }

    static OutboundException describe(IOException failure, Deadline deadline) {
        return OutboundException.of(deadline.hasPassed() ? new InterruptedIOException() : failure);
    }

    @Override
    public int status() {
        return response.getCode();
    }

    /** Returns whether the body is the file that was asked for, or the rest of it. */
    public boolean hasFile() {
        return status() == 200 || status() == 206;
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue);
    }

    /** Returns the size of the body that the server has announced; negative if it has not. */
    public long announcedBytes() {
        HttpEntity body = response.getEntity();
        return body == null ? 0 : body.getContentLength();
    }

    /** Returns whether the request has used up its time. */
    boolean isOverdue() {
        return deadline.hasPassed();
    }

    OutboundException describe(IOException failure) {
        return describe(failure, deadline);
    }

    /** Returns the body as a stream, which ends with this response. */
    public InputStream body() throws IOException {
        HttpEntity body = response.getEntity();
        return body == null ? InputStream.nullInputStream() : body.getContent();
    }

    static void copy(InputStream body, OutputStream out, long maxBytes) throws IOException {
        byte[] buffer = new byte[64 << 10];
        long total = 0;
        for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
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
            copy(body(), content, maxBytes);
        } catch (IOException e) {
            throw describe(e);
        }
        return content.toByteArray();
    }

    /**
     * Reads a successful response's body into memory now, so that {@link OutboundRetries} also sees a break in that.
     */
    public OutboundResponse buffered(int maxBytes) throws OutboundException {
        if (status() / 100 == 2) {
            try {
                response.setEntity(new ByteArrayEntity(bytes(maxBytes), null));
            } finally {
                close();
            }
        }
        return this;
    }

    /**
     * Describes a refusal, as in {@code HTTP status 503 (Back at noon)}. It quotes a short body, unless that is a page
     * or echoes a part of the URL or of a secret.
     */
    public String refusal(String... secrets) {
        String text;
        try {
            text = new String(bytes(MAX_EXPLANATION_BYTES), StandardCharsets.UTF_8)
                    .replaceAll("[^!-~]+", " ")
                    .strip();
        } catch (OutboundException e) {
            text = "";
        }
        boolean echoes = Stream.concat(Stream.of(url.getPath(), url.getQuery()), Stream.of(secrets))
                .filter(Objects::nonNull)
                .flatMap(part -> Stream.of(part.toLowerCase(Locale.ROOT).split("[^a-z0-9]+")))
                .filter(word -> word.length() > 3)
                .anyMatch(text.toLowerCase(Locale.ROOT)::contains);
        return "HTTP status " + status()
                + (text.isEmpty() || text.startsWith("<") || echoes ? "" : " (%s)".formatted(text))
                + OutboundRetries.retryAfter(this)
                        .map(pause -> ", and asks for a pause of %d s".formatted(pause.toSeconds()))
                        .orElse("");
    }

    /** Reads the body as JSON. Anything else, such as a proxy's error page, gives an empty object. */
    public JsonNode json(int maxBytes) throws OutboundException {
        try {
            return Json.readTree(bytes(maxBytes));
        } catch (ProblemException e) {
            return Json.object();
        }
    }

    @Override
    public void close() {
        abort.run();
    }
}
