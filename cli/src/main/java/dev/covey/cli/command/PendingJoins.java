package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists and finds join requests that wait for approval. */
final class PendingJoins {

    private static final String WAITS = "waiting";

    private PendingJoins() {}

    /** Returns the pending requests of one join string. */
    static List<JsonNode> of(JsonNode string) {
        return string.at("/status/requests")
                .valueStream()
                .filter(r -> r.path("decision").asString("").equals(WAITS))
                .toList();
    }

    static void print(GlobalOptions options) {
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        all(options).forEach(items::add);
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("ROLES", "/roles"),
                TableColumn.at("FROM", "/from"),
                TableColumn.at("KEY", "/fingerprint"),
                TableColumn.time("UNTIL", "/expiresAt"),
                TableColumn.at("ID", "/id"));
        options.output().list(answer, table, "There are no pending join requests.");
    }

    /** Approves or rejects the request with this machine name or id. */
    static void decide(GlobalOptions options, String machine, String verb, String sentence) {
        List<JsonNode> named = all(options).stream()
                .filter(r -> is(r, "name", machine) || is(r, "id", machine))
                .toList();
        if (named.size() != 1) {
            throw new CliException(
                    named.isEmpty() ? ExitCode.NOT_FOUND : ExitCode.CONFLICT,
                    "Cannot tell which pending join request '%s' means: %s. Find its ID with 'covey join-info --pending'."
                            .formatted(
                                    CellFormatter.quoted(machine),
                                    named.isEmpty() ? "none matches" : named.size() + " match"));
        }
        JsonNode request = named.getFirst();
        String path = ApiRequests.of(JoinCommands.ALL, CellFormatter.text(request.path("joinString")));
        var body = ApiRequests.body("request", CellFormatter.text(request.path("id")));
        var changed = options.client().post(path + ":" + verb, body);
        options.output()
                .done(changed.json(), sentence.formatted(machine, CellFormatter.text(request.path("fingerprint"))));
    }

    private static boolean is(JsonNode request, String field, String text) {
        return request.path(field).asString("").equals(text);
    }

    /** Returns all pending requests, each with the id of its join string. */
    private static List<JsonNode> all(GlobalOptions options) {
        List<JsonNode> all = new ArrayList<>();
        JsonNode strings = options.client().list(ApiRequests.of(JoinCommands.ALL));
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
