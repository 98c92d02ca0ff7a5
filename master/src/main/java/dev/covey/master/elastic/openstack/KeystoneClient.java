package dev.covey.master.elastic.openstack;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.model.json.Json;
import dev.covey.runtime.time.Clock;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Obtains and caches Keystone tokens. Safe for use by many threads. */
final class KeystoneClient {

    private static final int UNAUTHORIZED = 401;

    private final OpenStackHttpClient client;
    private final Clock clock;
    private final Map<CloudCredentials, Token> tokens = new ConcurrentHashMap<>();

    KeystoneClient(OpenStackHttpClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /**
     * A Keystone token. {@code toString} omits its value.
     *
     * @param until monotonic time at which to renew it
     */
    record Token(String value, ServiceCatalog catalogue, long until) {
        @Override
        public String toString() {
            return "Token[" + until + "]";
        }
    }

    /** Returns a cached token, or a new one if that is near expiry. */
    Token token(CloudCredentials credentials) {
        Token known = tokens.get(credentials);
        if (known != null && isFresh(known)) {
            return known;
        }
        Token token = take(credentials);
        tokens.values().removeIf(old -> !isFresh(old));
        tokens.put(credentials, token);
        return token;
    }

    /** Evicts a token that a service rejected. */
    void forget(CloudCredentials credentials, Token token) {
        tokens.remove(credentials, token);
    }

    private boolean isFresh(Token token) {
        return token.until() - clock.nanos() > 0;
    }

    private Token take(CloudCredentials credentials) {
        long asked = clock.nanos();
        String who = "Keystone at " + credentials.authUrl();
        OpenStackResponse response = client.send(who, request(credentials), credentials.authorities());
        if (response.status() == UNAUTHORIZED) {
            throw OpenStackProblems.login(credentials, response.errorMessage());
        }
        JsonNode token = response.json("token").path("token");
        String value = response.headers()
                .apply("X-Subject-Token")
                .orElseThrow(() -> OpenStackProblems.unexpectedResponse(who, "there is no token in it"));
        // Use the token's own timestamps, since Keystone's clock may differ from ours.
        Duration life = life(token, who);
        return new Token(value, ServiceCatalog.read(token), asked + life.toNanos() / 5 * 4);
    }

    private static Duration life(JsonNode token, String who) {
        try {
            return Duration.between(
                    Instant.parse(token.path("issued_at").stringValue("")),
                    Instant.parse(token.path("expires_at").stringValue("")));
        } catch (DateTimeException e) {
            throw OpenStackProblems.unexpectedResponse(who, "its token has no dates");
        }
    }

    private static OutboundRequest request(CloudCredentials credentials) {
        String base = credentials.authUrl().replaceAll("/+$", "").replaceAll("/v[23](\\.0)?$", "");
        try {
            return new OutboundRequest("POST", URI.create(base + "/v3/auth/tokens"), OutboundPolicy.ADMINISTRATOR)
                    .header("Content-Type", "application/json")
                    .body(Json.bytes(question(credentials)));
        } catch (IllegalArgumentException e) {
            throw OpenStackProblems.unexpectedResponse("'" + credentials.authUrl() + "'", "that is not an HTTP URL");
        }
    }

    private static ObjectNode question(CloudCredentials credentials) {
        ObjectNode all = Json.object();
        ObjectNode auth = all.putObject("auth");
        ObjectNode identity = auth.putObject("identity");
        if (credentials.byApplicationCredential()) {
            identity.putArray("methods").add("application_credential");
            identity.putObject("application_credential")
                    .put("id", credentials.user())
                    .put("secret", credentials.secret());
            return all;
        }
        identity.putArray("methods").add("password");
        ObjectNode user = identity.putObject("password").putObject("user");
        user.put("name", credentials.user()).put("password", credentials.secret());
        user.set("domain", domain(credentials));
        ObjectNode project = auth.putObject("scope").putObject("project");
        project.put("name", credentials.project());
        project.set("domain", domain(credentials));
        return all;
    }

    /** Refers to the default domain by id, because the case of its name varies. */
    private static ObjectNode domain(CloudCredentials credentials) {
        String lower = credentials.domain().toLowerCase(Locale.ROOT);
        return lower.equals("default")
                ? Json.object().put("id", lower)
                : Json.object().put("name", credentials.domain());
    }
}
