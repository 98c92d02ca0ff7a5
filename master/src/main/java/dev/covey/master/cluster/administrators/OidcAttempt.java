package dev.covey.master.cluster.administrators;

import dev.covey.model.FieldChecks;
import dev.covey.model.Sha256Digests;

/**
 * One browser's attempt to log in at the OpenID provider. The state, nonce and PKCE verifier are derived from the
 * random value of a cookie. Masters therefore store nothing, and any master can finish the login.
 *
 * @param redirectUri the console's page to which the provider sends the browser back
 */
record OidcAttempt(OidcSettings settings, String cookie, String redirectUri) {

    /** The prefix keeps other hosts of the domain from setting it. */
    static final String COOKIE = "__Host-covey_oidc";

    /** The provider accepts only the origins that are registered with it. */
    static OidcAttempt of(OidcSettings settings, String cookie, String origin) {
        FieldChecks.require(
                OidcClient.isSafe(origin) && origin.matches("https?://[^/?]+"),
                "origin",
                "must be the console's address without a path, such as https://covey.example.org:8443.");
        return new OidcAttempt(settings, cookie, origin + "/oidc");
    }

    String cookieHeader() {
        return COOKIE + "=" + cookie + "; Path=/; HttpOnly; Secure; SameSite=Strict; Max-Age=900";
    }

    String state() {
        return derived("state");
    }

    String nonce() {
        return derived("nonce");
    }

    String verifier() {
        return derived("verifier");
    }

    /** Covers the provider, so that its code never goes to one that has replaced it meanwhile. */
    private String derived(String purpose) {
        return Sha256Digests.hex(
                String.join("\0", purpose, cookie, settings.provider().issuer(), redirectUri));
    }

    /** Omits the cookie. */
    @Override
    public String toString() {
        return "OidcAttempt[" + redirectUri + "]";
    }
}
