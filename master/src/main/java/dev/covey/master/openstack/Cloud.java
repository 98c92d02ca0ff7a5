package dev.covey.master.openstack;

import dev.covey.model.json.Json;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The services of one cloud, asked with one login. */
record Cloud(Wire wire, Keystone keystone, Login login) {

    private static final int UNAUTHORIZED = 401;
    private static final int MOST_PAGES = 20;

    /** One field of an answer. */
    JsonNode get(Component service, String path, String field) {
        return ask(service, "GET", path, Optional.empty()).json(field).path(field);
    }

    /**
     * Everything in a list, however many pages it has.
     *
     * @param field what the list is called in the answer
     * @param mark the field of an item by which the next page is asked for
     */
    List<JsonNode> list(Component service, String path, String field, String mark) {
        List<JsonNode> all = new ArrayList<>();
        String from = "";
        for (int page = 0; page < MOST_PAGES; page++) {
            JsonNode answer = ask(service, "GET", path + from, Optional.empty()).json(field);
            answer.path(field).forEach(all::add);
            if (all.isEmpty() || !hasMore(answer, field)) {
                return all;
            }
            String last = all.getLast().path(mark).stringValue("");
            from = (path.contains("?") ? "&" : "?") + "marker=" + encoded(last);
        }
        return all;
    }

    /** A text as part of a path or query. */
    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static boolean hasMore(JsonNode answer, String field) {
        return answer.hasNonNull("next")
                || answer.path(field + "_links")
                        .valueStream()
                        .anyMatch(link -> link.path("rel").stringValue("").equals("next"));
    }

    /** Sends a request, once more with a new token if the service does not take the old one. */
    Reply ask(Component service, String method, String path, Optional<ObjectNode> body) {
        Keystone.Token token = keystone.token(login);
        Reply reply = ask(token, service, method, path, body);
        if (reply.status() != UNAUTHORIZED) {
            return reply;
        }
        keystone.forget(login, token);
        return ask(keystone.token(login), service, method, path, body);
    }

    private Reply ask(
            Keystone.Token token,
            Component service,
            String method,
            String path,
            Optional<ObjectNode> body) {
        String base = token.catalogue().url(service, login.region());
        BodyPublisher content =
                body.map(tree -> BodyPublishers.ofByteArray(Json.bytes(tree)))
                        .orElseGet(BodyPublishers::noBody);
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(base + path))
                            .header("X-Auth-Token", token.value())
                            .header("Accept", "application/json")
                            .header("Content-Type", "application/json")
                            .method(method, content)
                            .build();
            return wire.send(
                    service + " at " + request.uri().getAuthority(), request, login.authorities());
        } catch (IllegalArgumentException e) {
            throw Trouble.strange(service + " at " + base, "that is not an HTTP URL");
        }
    }
}
