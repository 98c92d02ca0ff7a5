package dev.covey.node.unjoined;

import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Sha256Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;

/** The join page's HTML and its Content Security Policy. */
final class JoinPageHtml {

    private final byte[] page;
    private final String policy;

    JoinPageHtml() {
        this.page = read();
        String text = new String(page, StandardCharsets.UTF_8);
        this.policy = "default-src 'none'; script-src '%s'; style-src '%s'; connect-src 'self';"
                        .formatted(hash(text, "script"), hash(text, "style"))
                + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                + " require-trusted-types-for 'script'";
    }

    ApiResponse answer() {
        return ApiResponse.of(200, "text/html; charset=utf-8", page)
                .with("Content-Security-Policy", policy)
                .with("Permissions-Policy", "camera=(), microphone=(), geolocation=()")
                .with("Cross-Origin-Opener-Policy", "same-origin");
    }

    private static byte[] read() {
        try (InputStream in = JoinPageHtml.class.getResourceAsStream("unjoined.html")) {
            return Objects.requireNonNull(in, "the page is part of the program").readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text, String element) {
        int from = text.indexOf("<" + element + ">") + element.length() + 2;
        String inner = text.substring(from, text.indexOf("</" + element + ">"));
        byte[] digest = Sha256Digests.sha256(inner.getBytes(StandardCharsets.UTF_8));
        return "sha256-" + Base64.getEncoder().encodeToString(digest);
    }
}
