package dev.covey.master.openstack;

import dev.covey.model.json.Json;
import dev.covey.runtime.time.Clock;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Obtains and caches Keystone tokens. Safe for use by many threads. */
final class Keystone {

    private static final int UNAUTHORIZED = 401;

    private final Wire wire;
    private final Clock clock;
    private final Map<Login, Token> tokens = new ConcurrentHashMap<>();

    Keystone(Wire wire, Clock clock) {
        this.wire = wire;
        this.clock = clock;
    }

    /**
     * A Keystone token. {@code toString} omits its value.
     *
     * @param until monotonic time at which to renew it
     */
    record Token(String value, Catalogue catalogue, long until) {
        @Override
        public String toString() {
            return "Token[" + until + "]";
        }
    }

    /** Returns a cached token, or a new one if that is near expiry. */
    Token token(Login login) {
        Token known = tokens.get(login);
        if (known != null && isFresh(known)) {
            return known;
        }
        Token token = take(login);
        tokens.values().removeIf(old -> !isFresh(old));
        tokens.put(login, token);
        return token;
    }

    /** Evicts a token that a service rejected. */
    void forget(Login login, Token token) {
        tokens.remove(login, token);
    }

    private boolean isFresh(Token token) {
        return token.until() - clock.nanos() > 0;
    }

    private Token take(Login login) {
        long asked = clock.nanos();
        String who = "Keystone at " + login.authUrl();
        Reply reply = wire.send(who, request(login), login.authorities());
        if (reply.status() == UNAUTHORIZED) {
            throw Trouble.login(login, reply.sentence());
        }
        JsonNode token = reply.json("token").path("token");
        String value =
                reply.headers()
                        .firstValue("X-Subject-Token")
                        .orElseThrow(() -> Trouble.strange(who, "there is no token in it"));
        // Use the token's own timestamps, since Keystone's clock may differ from ours.
        Duration life = life(token, who);
        return new Token(value, Catalogue.read(token), asked + life.toNanos() / 5 * 4);
    }

    private static Duration life(JsonNode token, String who) {
        try {
            return Duration.between(
                    Instant.parse(token.path("issued_at").stringValue("")),
                    Instant.parse(token.path("expires_at").stringValue("")));
        } catch (DateTimeException e) {
            throw Trouble.strange(who, "its token has no dates");
        }
    }

    private static HttpRequest request(Login login) {
        String base = login.authUrl().replaceAll("/+$", "").replaceAll("/v[23](\\.0)?$", "");
        try {
            return HttpRequest.newBuilder(URI.create(base + "/v3/auth/tokens"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofByteArray(Json.bytes(question(login))))
                    .build();
        } catch (IllegalArgumentException e) {
            throw Trouble.strange("'" + login.authUrl() + "'", "that is not an HTTP URL");
        }
    }

    private static ObjectNode question(Login login) {
        ObjectNode all = Json.object();
        ObjectNode auth = all.putObject("auth");
        ObjectNode identity = auth.putObject("identity");
        if (login.byApplicationCredential()) {
            identity.putArray("methods").add("application_credential");
            identity.putObject("application_credential")
                    .put("id", login.user())
                    .put("secret", login.secret());
            return all;
        }
        identity.putArray("methods").add("password");
        ObjectNode user = identity.putObject("password").putObject("user");
        user.put("name", login.user()).put("password", login.secret());
        user.set("domain", domain(login));
        ObjectNode project = auth.putObject("scope").putObject("project");
        project.put("name", login.project());
        project.set("domain", domain(login));
        return all;
    }

    /** Refers to the default domain by id, because the case of its name varies. */
    private static ObjectNode domain(Login login) {
        String lower = login.domain().toLowerCase(Locale.ROOT);
        return lower.equals("default")
                ? Json.object().put("id", lower)
                : Json.object().put("name", login.domain());
    }
}
