package dev.covey.cli.command;

import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Output;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Prints an operation's stages and log until it finishes. */
final class Follow {

    @Mixin Patience patience = new Patience();

    private final Set<String> begun = new HashSet<>();
    private List<String> logged = List.of();

    /** Follows an operation unless {@code --no-wait} is set; throws if it does not succeed. */
    void until(Connection connection, JsonNode operation, InstantSource clock) {
        Output output = connection.output();
        String id = operation.path("id").asString();
        if (!patience.wait) {
            output.done(operation, "Operation " + id + " has started.");
            return;
        }
        logged = lines(operation.path("status"));
        JsonNode last = follow(connection, id, clock);
        if (output.machine()) {
            output.document(last);
        }
        JsonNode status = last.path("status");
        String state = Cells.text(status.path("state"));
        if (!state.equals("Succeeded")) {
            throw new Refusal(
                    ExitCode.FAILED,
                    "%s: %s To try again, run 'covey operation retry %s'."
                            .formatted(state, Cells.text(status.path("result")), id));
        }
    }

    private JsonNode follow(Connection connection, String id, InstantSource clock) {
        return patience.first(
                connection,
                clock,
                "operations",
                item -> item.path("id").asString("").equals(id) && ended(connection.output(), item),
                "The operation is still running after %s. See 'covey operation show %s'."
                        .formatted(patience.timeout, id));
    }

    private boolean ended(Output output, JsonNode operation) {
        JsonNode status = operation.path("status");
        if (status.path("attempt").asInt(0) < operation.path("attempt").asInt(0)) {
            return false; // status of the previous attempt
        }
        for (JsonNode stage : status.path("stages")) {
            String name = Cells.text(stage.path("name"));
            if (!stage.path("state").asString("").equals("Pending") && begun.add(name)) {
                output.note(name);
            }
        }
        log(output, status);
        return switch (status.path("state").asString("")) {
            case "Succeeded", "Failed", "Cancelled" -> true;
            default -> false;
        };
    }

    /** Prints new log lines, except the result, which is printed at the end. */
    private void log(Output output, JsonNode status) {
        String result = Cells.text(status.path("result"));
        List<String> log = lines(status);
        for (String line : log.subList(known(log), log.size())) {
            if (!line.equals(result)) {
                output.note("  " + line);
            }
        }
        logged = log;
    }

    /**
     * Returns how many leading lines were already printed. Masters keep only the tail of the log.
     */
    private int known(List<String> log) {
        int many = Math.min(logged.size(), log.size());
        while (!logged.subList(logged.size() - many, logged.size()).equals(log.subList(0, many))) {
            many--;
        }
        return many;
    }

    private static List<String> lines(JsonNode status) {
        return status.path("log").valueStream().map(Cells::text).toList();
    }
}
