package dev.covey.master.vpn.subscription;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The HTTP response to a subscription request; for HEAD it has no body.
 *
 * @param status of HTTP
 * @param headers in the order they are sent
 * @param body never to be written to
 */
@SuppressWarnings("ArrayRecordComponent") // handed on, never compared
public record SubscriptionResponse(int status, Map<String, String> headers, byte[] body) {

    /** Keeps the order of the headers. */
    public SubscriptionResponse {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    /** The same with one more header. */
    public SubscriptionResponse with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new SubscriptionResponse(status, more, body);
    }

    /** The answer to a token that belongs to nobody. */
    public static SubscriptionResponse notFound() {
        return bare(404);
    }

    /** Returns a status without headers or text, for a client that has presented no valid token. */
    public static SubscriptionResponse bare(int status) {
        return new SubscriptionResponse(status, Map.of(), new byte[0]);
    }

    /** Returns a one-line plain-text error response. */
    public static SubscriptionResponse refusal(int status, String line) {
        return new SubscriptionResponse(
                status,
                Map.of("Content-Type", "text/plain; charset=utf-8", "Cache-Control", "no-store"),
                (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
