package dev.covey.cli.command;

import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists and finds join requests that wait for approval. */
final class Waiting {

    private static final String WAITS = "waiting";

    private Waiting() {}

    /** Returns the pending requests of one join string. */
    static List<JsonNode> of(JsonNode string) {
        return string.at("/status/requests")
                .valueStream()
                .filter(r -> r.path("decision").asString("").equals(WAITS))
                .toList();
    }

    static void print(Connection connection) {
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        all(connection).forEach(items::add);
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        Column.at("ROLES", "/roles"),
                        Column.at("FROM", "/from"),
                        Column.at("KEY", "/fingerprint"),
                        Column.time("UNTIL", "/expiresAt"),
                        Column.at("ID", "/id"));
        connection.output().list(answer, table, "There are no pending join requests.");
    }

    /** Approves or rejects the request with this machine name or id. */
    static void decide(Connection connection, String machine, String verb, String sentence) {
        List<JsonNode> named =
                all(connection).stream()
                        .filter(r -> is(r, "name", machine) || is(r, "id", machine))
                        .toList();
        if (named.size() != 1) {
            throw new Refusal(
                    named.isEmpty() ? ExitCode.NOT_FOUND : ExitCode.CONFLICT,
                    "Expected one pending join request to match '%s', but %s. Find its ID with 'covey join-info --pending'."
                            .formatted(
                                    Cells.quoted(machine),
                                    named.isEmpty() ? "none does" : named.size() + " do"));
        }
        JsonNode request = named.getFirst();
        String path = Api.of(JoinCommands.ALL, Cells.text(request.path("joinString")));
        var body = Api.body("request", Cells.text(request.path("id")));
        var changed = connection.client().post(path + ":" + verb, body);
        connection
                .output()
                .done(
                        changed.json(),
                        sentence.formatted(machine, Cells.text(request.path("fingerprint"))));
    }

    private static boolean is(JsonNode request, String field, String text) {
        return request.path(field).asString("").equals(text);
    }

    /** Returns all pending requests, each with the id of its join string. */
    private static List<JsonNode> all(Connection connection) {
        List<JsonNode> all = new ArrayList<>();
        JsonNode strings = connection.client().list(Api.of(JoinCommands.ALL));
        for (JsonNode string : strings.path("items")) {
            for (JsonNode request : of(string)) {
                ObjectNode one = (ObjectNode) request.deepCopy();
                one.put("joinString", string.path("id").asString(""));
                all.add(one);
            }
        }
        return all;
    }
}
