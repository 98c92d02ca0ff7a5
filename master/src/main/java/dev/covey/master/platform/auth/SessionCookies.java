package dev.covey.master.platform.auth;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.pki.Sha256Digests;
import dev.covey.pki.token.BearerTokens;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads and writes the console's session cookie and its CSRF token. The token is derived from the cookie's value, so it
 * needs no storage and other sites cannot know it.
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

    /** Returns the CSRF token for a cookie value. */
    public static String csrf(String value) {
        return Sha256Digests.hex("covey csrf\0" + value);
    }

    /** Returns the hash of the CSRF token, for storage. */
    public static String csrfHash(String value) {
        return BearerTokens.hash(csrf(value));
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
