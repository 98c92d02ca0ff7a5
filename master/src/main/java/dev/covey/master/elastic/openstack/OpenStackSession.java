package dev.covey.master.elastic.openstack;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.model.json.Json;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Sends authenticated requests to the services of one OpenStack cloud. */
record OpenStackSession(OpenStackHttpClient client, KeystoneClient keystone, CloudCredentials login) {

    private static final int UNAUTHORIZED = 401;
    private static final int MAX_PAGES = 20;

    /** Sends a GET request and returns one field of the response. */
    JsonNode get(OpenStackService service, String path, String field) {
        return ask(service, "GET", path, Optional.empty()).json(field).path(field);
    }

    /**
     * Fetches a paginated list.
     *
     * @param field the list's name in the response
     * @param mark the item field used as the pagination marker
     */
    List<JsonNode> list(OpenStackService service, String path, String field, String mark) {
        List<JsonNode> all = new ArrayList<>();
        String from = "";
        for (int page = 0; page < MAX_PAGES; page++) {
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

    /** URL-encodes text for a path or query. */
    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static boolean hasMore(JsonNode answer, String field) {
        return answer.hasNonNull("next")
                || answer.path(field + "_links")
                        .valueStream()
                        .anyMatch(link -> link.path("rel").stringValue("").equals("next"));
    }

    /** Sends a request, retrying once with a new token after a 401. */
    OpenStackResponse ask(OpenStackService service, String method, String path, Optional<ObjectNode> body) {
        KeystoneClient.Token token = keystone.token(login);
        OpenStackResponse response = ask(token, service, method, path, body);
        if (response.status() != UNAUTHORIZED) {
            return response;
        }
        keystone.forget(login, token);
        return ask(keystone.token(login), service, method, path, body);
    }

    private OpenStackResponse ask(
            KeystoneClient.Token token,
            OpenStackService service,
            String method,
            String path,
            Optional<ObjectNode> body) {
        String base = token.catalogue().url(service, login.region());

        try {
            URI url = URI.create(base + path);
            var request = new OutboundRequest(method, url, OutboundPolicy.ADMINISTRATOR)
                    .header("X-Auth-Token", token.value())
                    .header("Accept", "application/json")
                    .header("Content-Type", "application/json");
            body.map(Json::bytes).ifPresent(request::body);
            return client.send(service + " at " + url.getAuthority(), request, login.authorities());
        } catch (IllegalArgumentException e) {
            throw OpenStackProblems.unexpectedResponse(service + " at " + base, "that is not an HTTP URL");
        }
    }
}
