package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import java.util.LinkedHashMap;
import java.util.Map;

/** Adds default security headers to every HTTP response. */
public final class SecurityHeaders {

    private static final Map<String, String> HEADERS = Map.of(
            "Cache-Control", "no-store",
            "X-Content-Type-Options", "nosniff",
            "Referrer-Policy", "no-referrer",
            "X-Frame-Options", "DENY",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");

    private SecurityHeaders() {}

    /** Returns the response with any missing security headers added. */
    public static ApiResponse of(ApiResponse response) {
        Map<String, String> headers = new LinkedHashMap<>(response.headers());
        HEADERS.forEach(headers::putIfAbsent);
        return new ApiResponse(response.status(), headers, response.content());
    }
}
