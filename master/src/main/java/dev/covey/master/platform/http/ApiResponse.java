package dev.covey.master.platform.http;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An immutable HTTP response, as returned by API handlers.
 *
 * @param headers in the order they are sent
 */
public record ApiResponse(int status, Map<String, String> headers, Content content) {

    /** The response body. */
    public sealed interface Content {

        /** Bytes of a known length; never to be written to. */
        @SuppressWarnings("ArrayRecordComponent") // handed on, never compared
        record Bytes(byte[] bytes) implements Content {}

        /** A streamed body; it closes when the writer returns or the client disconnects. */
        record Stream(Writer writer) implements Content {}
    }

    /** Writes a stream; an {@link IOException} means that the peer has gone. */
    @FunctionalInterface
    public interface Writer {
        /** Writes until there is no more; each flush reaches the peer. */
        void write(OutputStream out) throws IOException;
    }

    private static final byte[] NOTHING = new byte[0];

    /** Keeps the order of the headers. */
    public ApiResponse {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    /** 200 with JSON. */
    public static ApiResponse json(Object value) {
        return json(200, value);
    }

    /** Any status with JSON. */
    public static ApiResponse json(int status, Object value) {
        return of(status, "application/json", Json.bytes(value));
    }

    /** 204 without content. */
    public static ApiResponse empty() {
        return new ApiResponse(204, Map.of(), new Content.Bytes(NOTHING));
    }

    /** Returns a status without headers or content, which says nothing about this program. */
    public static ApiResponse bare(int status) {
        return new ApiResponse(status, Map.of(), new Content.Bytes(NOTHING));
    }

    /** Bytes of a media type; empty for none. */
    public static ApiResponse of(int status, String type, byte[] bytes) {
        Map<String, String> headers = type.isEmpty() ? Map.of() : Map.of("Content-Type", type);
        return new ApiResponse(status, headers, new Content.Bytes(bytes));
    }

    /** Returns a 200 response with a streamed body. */
    public static ApiResponse stream(String type, Writer writer) {
        return new ApiResponse(200, Map.of("Content-Type", type), new Content.Stream(writer));
    }

    /** Returns a copy with a header added or replaced. */
    public ApiResponse with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new ApiResponse(status, more, content);
    }

    /** Returns a copy without the body but with its length, for HEAD. */
    public ApiResponse withoutBody() {
        return switch (content) {
            case Content.Bytes(byte[] bytes) ->
                new ApiResponse(status, headers, new Content.Bytes(NOTHING))
                        .with("Content-Length", String.valueOf(bytes.length));
            case Content.Stream _ -> new ApiResponse(status, headers, new Content.Bytes(NOTHING));
        };
    }
}
