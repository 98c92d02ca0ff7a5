package dev.covey.master.platform.auth;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.Sha256Digests;
import dev.covey.pki.token.BearerTokens;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads and writes the two secrets of a console's session. Browsers send the cookie to every port of the host name, and
 * so to any site that the server hosts. Every API request therefore also needs the CSRF token. Only the login returns
 * that, and the console keeps it in the storage of its origin.
 */
public final class SessionCookies {

    /** The header that carries the CSRF token. */
    public static final String CSRF_HEADER = "Covey-Csrf";

    private static final String NAME = "covey_session";

    private SessionCookies() {}

    /** Returns the cookie's value, if present and well-formed. */
    public static Optional<String> value(ApiRequest request) {
        return request.cookie(NAME).filter(BearerTokens::isSession);
    }

    /** Returns the session id for a cookie value. */
    public static String sessionId(String value) {
        return BearerTokens.hash(value);
    }

    /** Returns the request's CSRF token; empty if it has none. */
    public static String csrf(ApiRequest request) {
        return request.header(CSRF_HEADER).orElse("");
    }

    /** Returns a token's hash for storage. It matches no session of 0.1.0, whose token followed from its cookie. */
    public static String csrfHash(String token) {
        return Sha256Digests.hex("covey session\0" + token);
    }

    /** The header that sets the cookie. */
    public static String set(String value, Duration life) {
        return NAME + "=" + value + "; Path=/; HttpOnly; Secure; SameSite=Strict; Max-Age=" + life.toSeconds();
    }

    /** Returns the header value that deletes the cookie. */
    public static String clear() {
        return NAME + "=; Path=/; HttpOnly; Secure; SameSite=Strict; Max-Age=0";
    }
}
