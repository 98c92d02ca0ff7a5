package dev.covey.master.platform.http;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/** An incoming HTTP request, independent of the server library. Confined to the thread that handles it. */
public final class ApiRequest {

    /** The largest body that is read, in bytes. */
    public static final int LARGEST_BODY = 256 * 1024;

    /** The largest body for the verb {@code :write}, which carries a file of 1 MiB in base64. */
    private static final int LARGEST_FILE_BODY = 1536 * 1024;

    /** Holds 10,000 items of 300 bytes, or a chunk of a disk. */
    private static final int LARGEST_BULK_BODY = 3 << 20;

    /** The largest body that is read before the caller has authenticated, in bytes. */
    private static final int LARGEST_ANONYMOUS_BODY = 32 * 1024;

    private final RequestMethod method;
    private final RequestTarget target;
    private final RequestHeaders headers;
    private final RequestBodySource body;
    private final RequestPeer peer;
    private final Runnable onAuthenticated;
    private boolean authenticated;
    private int largestBody = LARGEST_ANONYMOUS_BODY;
    private byte @org.jspecify.annotations.Nullable [] bytes;

    /** A request with a body that was not read yet. */
    public ApiRequest(
            RequestMethod method,
            RequestTarget target,
            RequestHeaders headers,
            RequestBodySource body,
            RequestPeer peer) {
        this(method, target, headers, body, peer, () -> {});
    }

    /** A request whose server wants to know when the caller has authenticated. */
    public ApiRequest(
            RequestMethod method,
            RequestTarget target,
            RequestHeaders headers,
            RequestBodySource body,
            RequestPeer peer,
            Runnable onAuthenticated) {
        this.method = method;
        this.target = target;
        this.headers = headers;
        this.body = body;
        this.peer = peer;
        this.onAuthenticated = onAuthenticated;
    }

    /** Returns a request of the same client without a body, which stands in for this one. */
    public ApiRequest redirected(RequestMethod newMethod, RequestTarget newTarget, RequestHeaders newHeaders) {
        return new ApiRequest(
                newMethod, newTarget, newHeaders, InputStream::nullInputStream, peer, this::markAuthenticated);
    }

    /** Lifts the limits for anonymous clients from this request and its connection. */
    public void markAuthenticated() {
        largestBody = switch (target.path().substring(target.path().lastIndexOf(':') + 1)) {
            case "write" -> LARGEST_FILE_BODY;
            case "bulk", "upload", "complete" -> LARGEST_BULK_BODY;
            default -> LARGEST_BODY;
        };
        authenticated = true;
        onAuthenticated.run();
    }

    /** Returns whether {@link #markAuthenticated} was called. */
    public boolean isAuthenticated() {
        return authenticated;
    }

    /** Returns the HTTP method. */
    public RequestMethod method() {
        return method;
    }

    /** Returns the path and query. */
    public RequestTarget target() {
        return target;
    }

    /** Returns the client's address and certificates. */
    public RequestPeer peer() {
        return peer;
    }

    /** The first value of a header. */
    public Optional<String> header(String name) {
        return headers.first(name);
    }

    /** A header that holds a number; anything else is refused. */
    public OptionalLong number(String header) {
        Optional<String> value = header(header);
        if (value.isEmpty()) {
            return OptionalLong.empty();
        }
        if (!value.get().matches("[0-9]{1,18}")) {
            throw HttpErrors.malformed("malformed_header", "Header " + header + " must be a number.");
        }
        return OptionalLong.of(Long.parseLong(value.get()));
    }

    /** The value of a cookie (RFC 6265), if it was sent. */
    public Optional<String> cookie(String name) {
        for (String pair : header("Cookie").orElse("").split(";", 64)) {
            String trimmed = pair.strip();
            if (trimmed.startsWith(name + "=")) {
                return Optional.of(trimmed.substring(name.length() + 1));
            }
        }
        return Optional.empty();
    }

    /** The whole body; one that is larger than the caller may send is refused. */
    public byte[] body() {
        byte[] read = bytes;
        if (read == null) {
            read = readBody();
            bytes = read;
        }
        return read;
    }

    /** The body as a JSON object; no body is an empty object. */
    public ObjectNode json() {
        byte[] content = body();
        if (content.length == 0) {
            return Json.object();
        }
        String type = header("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        String plain = type.split(";", 2)[0].strip();
        if (!plain.equals("application/json") && !plain.equals("application/merge-patch+json")) {
            throw HttpErrors.wrongType("application/json");
        }
        return Json.readObject(content);
    }

    private byte[] readBody() {
        try {
            byte[] read = body.stream().readNBytes(largestBody + 1);
            if (read.length > largestBody) {
                throw HttpErrors.tooLarge(largestBody);
            }
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
