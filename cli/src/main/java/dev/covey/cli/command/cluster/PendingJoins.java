package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;

/** Lists and finds join requests that wait for approval. */
final class PendingJoins {

    private static final String WAITS = "waiting";

    /** The field that this class adds to a request: the id of its join string. */
    private static final String JOIN_STRING = "joinString";

    private PendingJoins() {}

    /** Returns the pending requests of one join string. */
    static List<Api.JoinRequest> of(Api.JoinString string) {
        return string.status().requests().stream()
                .filter(r -> r.decision().equals(WAITS))
                .toList();
    }

    static void print(GlobalOptions options) {
        ArrayNode items = Json.object().arrayNode();
        all(options).forEach(request -> items.add(request.json()));
        TextTable<Api.JoinRequest> table = new TextTable<>(
                Api.JoinRequest::of,
                request -> new TableRow()
                        .text("NAME", request.name())
                        .text("ROLES", request.roles())
                        .text("FROM", request.from())
                        .text("KEY", request.fingerprint())
                        .time("UNTIL", request.expiresAt())
                        .text("ID", request.id()));
        options.output().list(OutputPrinter.items(items), table, "There are no pending join requests.");
    }

    /** Approves or rejects the request with this machine name or id. */
    static void decide(GlobalOptions options, String machine, String verb, String sentence) {
        List<Api.JoinRequest> named = all(options).stream()
                .filter(r -> r.name().equals(machine) || r.id().equals(machine))
                .toList();
        if (named.size() != 1) {
            throw new CliException(
                    named.isEmpty() ? ExitCode.NOT_FOUND : ExitCode.CONFLICT,
                    "Cannot tell which pending join request '%s' means: %s. Find its ID with 'covey join-info --pending'."
                            .formatted(
                                    CellFormatter.quoted(machine),
                                    named.isEmpty() ? "none matches" : named.size() + " match"));
        }
        Api.JoinRequest request = named.getFirst();
        String path = ApiRequests.of(
                JoinCommands.ALL, CellFormatter.text(request.json().path(JOIN_STRING)));
        var body = new Api.DecideJoinRequest().request(CellFormatter.text(request.id()));
        var changed = options.client().post(path + ":" + verb, body);
        options.output().done(changed, sentence.formatted(machine, CellFormatter.text(request.fingerprint())));
    }

    /** Returns all pending requests, each with the id of its join string. */
    private static List<Api.JoinRequest> all(GlobalOptions options) {
        List<Api.JoinRequest> all = new ArrayList<>();
        Api.JoinStringList strings = Api.JoinStringList.of(options.client().list(ApiRequests.of(JoinCommands.ALL)));
        for (Api.JoinString string : strings.items()) {
            for (Api.JoinRequest request : of(string)) {
                request.object().put(JOIN_STRING, string.id());
                all.add(request);
            }
        }
        return all;
    }
}
