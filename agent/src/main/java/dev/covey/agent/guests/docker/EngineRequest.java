package dev.covey.agent.guests.docker;

import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.runtime.net.UnixSocket;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import tools.jackson.databind.JsonNode;

/** Builds one request to the Docker Engine API, sends it and reads the response. For one thread. */
final class EngineRequest {

    /** For requests that copy a whole image or disk before the engine responds. */
    static final Duration COPY_TIMEOUT = Duration.ofHours(1);

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int MAX_JSON_BYTES = 32 << 20;
    private static final int MAX_MESSAGE_BYTES = 64 << 10;

    private final DockerConnection engine;
    private final BasicClassicHttpRequest message;
    private final StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    private Duration silence = TIMEOUT;
    private BooleanSupplier cancelled = () -> false;

    /** The engine responded with a status other than 2xx. */
    static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;

        private final int status;

        Refused(int status, String why) {
            super("%s (status %d)".formatted(why, status));
            this.status = status;
        }

        /** Throws this exception again, unless it has the given status. */
        void rethrowUnless(int expected) throws Refused {
            if (status != expected) {
                throw this;
            }
        }
    }

    EngineRequest(DockerConnection engine, String method, String path) {
        this.engine = engine;
        // The names of images contain these three characters, which a path may contain too.
        String encoded = encode(path).replace("%2F", "/").replace("%3A", ":").replace("%40", "@");
        this.message = new BasicClassicHttpRequest(method, null, null, encoded);
        message.setHeader("Host", "engine");
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    EngineRequest query(String name, Object value) {
        query.add(name + "=" + encode(value.toString()));
        return this;
    }

    EngineRequest header(String name, Object value) {
        message.setHeader(name, value);
        return this;
    }

    EngineRequest body(Object json) {
        byte[] bytes = Json.bytes(json);
        message.setEntity(new ByteArrayEntity(bytes, null));
        return header("Content-Type", "application/json").header("Content-Length", bytes.length);
    }

    EngineRequest tar(InputStream archive) {
        message.setEntity(new InputStreamEntity(archive, null));
        return header("Content-Type", "application/x-tar").header("Transfer-Encoding", "chunked");
    }

    /** Sets how long the engine may send nothing. */
    EngineRequest timeout(Duration timeout) {
        silence = timeout;
        return this;
    }

    EngineRequest cancelWhen(BooleanSupplier condition) {
        cancelled = condition;
        return this;
    }

    /** Sends the request and returns the body of the response, which the caller closes. */
    InputStream open() throws IOException {
        return reply().body();
    }

    /** Sends the request and returns one header of the response; empty if it has none. */
    String responseHeader(String name) throws IOException {
        EngineExchange.Reply reply = reply();
        reply.body().close();
        Header header = reply.headers().getFirstHeader(name);
        return header == null ? "" : header.getValue();
    }

    private EngineExchange.Reply reply() throws IOException {
        message.setPath(message.getPath() + query);
        if (message.getEntity() == null && message.getMethod().equals("POST")) {
            message.setHeader("Content-Length", 0);
        }
        EngineExchange.Reply reply =
                new EngineExchange(new UnixSocket(engine.connect(), silence, cancelled, engine.clock())).send(message);
        if (reply.status() / 100 == 2) {
            return reply;
        }
        try (InputStream body = reply.body()) {
            throw new Refused(reply.status(), reason(body.readNBytes(MAX_MESSAGE_BYTES)));
        }
    }

    private static String reason(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        try {
            return Json.readTree(body).path("message").asString(text).strip();
        } catch (ProblemException e) {
            return text;
        }
    }

    /** Sends the request and waits for the end of the response, whose content does not matter. */
    void send() throws IOException {
        var _ = bytes();
    }

    /** Sends the request and parses the response. */
    JsonNode json() throws IOException {
        byte[] answer = bytes();
        if (answer.length == 0) {
            throw new IOException("the engine's response is empty");
        }
        return Json.readTree(answer);
    }

    private byte[] bytes() throws IOException {
        try (InputStream body = open()) {
            byte[] bytes = body.readNBytes(MAX_JSON_BYTES);
            if (bytes.length == MAX_JSON_BYTES) {
                throw new IOException("the engine's response is too large");
            }
            return bytes;
        }
    }

    /** Sends the request and reads its progress messages, one on each line. The engine reports errors among them. */
    void progress(Consumer<JsonNode> each) throws IOException {
        try (InputStream body = new BufferedInputStream(open())) {
            for (byte[] line = line(body); line.length > 0; line = line(body)) {
                JsonNode news = Json.readTree(line);
                if (news.hasNonNull("errorDetail") || news.hasNonNull("error")) {
                    throw new IOException(news.at("/errorDetail/message")
                            .asString(news.path("error").asString("")));
                }
                each.accept(news);
            }
        }
    }

    /** Returns the next line with its line break, or nothing at the end. */
    private static byte[] line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = next == '\n' ? -1 : in.read()) {
            if (line.size() == MAX_MESSAGE_BYTES) {
                throw new IOException("the engine's progress message is too long");
            }
            line.write(next);
        }
        return line.toByteArray();
    }
}
