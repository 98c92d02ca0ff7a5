package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.cluster.OperationSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints an operation's stages and log until it finishes. */
final class OperationFollower {

    /** How long no master may answer while they swap places. */
    private static final Duration SWAP_OUTAGE = Duration.ofMinutes(2);

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    private final Set<String> begun = new HashSet<>();
    private List<String> logged = List.of();
    private Duration restartTimeout = Duration.ZERO;
    private boolean replacesLocalMaster;
    private String result = "";

    /** Keeps following while the master is away for up to this long. */
    void tolerateRestarts(Duration timeout) {
        restartTimeout = timeout;
    }

    /** Follows an operation unless {@code --no-wait} is set; throws if it does not succeed. */
    void await(GlobalOptions globalOptions, JsonNode operation, InstantSource clock) {
        OutputPrinter output = globalOptions.output();
        String id = operation.path("id").asString();
        if (!waitOptions.wait) {
            output.done(operation, "Operation " + id + " has started.");
            return;
        }
        logged = lines(operation.path("status"));
        if (operation.path("type").asString("").equals(OperationSpec.MASTER_SWAP)) {
            tolerateRestarts(SWAP_OUTAGE);
            replacesLocalMaster = globalOptions.usesLocalMaster();
        }
        JsonNode last =
                restartTimeout.isZero() ? follow(globalOptions, id, clock) : poll(globalOptions, operation, clock);
        if (output.isMachineReadable()) {
            output.document(last);
        }
        JsonNode status = last.path("status");
        result = CellFormatter.text(status.path("result"));
        String state = CellFormatter.text(status.path("state"));
        if (!state.equals("Succeeded")) {
            throw new CliException(
                    ExitCode.FAILED,
                    "%s: %s To try again, run 'covey operation retry %s'."
                            .formatted(state, result.matches("(?s).*[^.!?]") ? result + "." : result, id));
        }
    }

    /** Like {@link #await}, and prints the result as a sentence that begins with {@code lead}. */
    void awaitResult(GlobalOptions options, JsonNode operation, InstantSource clock, String lead) {
        await(options, operation, clock);
        if (waitOptions.wait && !options.output().isMachineReadable()) {
            options.output().done(operation, lead + " " + result + ".");
        }
    }

    /** Returns the result of the operation that was followed; empty with {@code --no-wait}. */
    String result() {
        return result;
    }

    private JsonNode follow(GlobalOptions globalOptions, String id, InstantSource clock) {
        return waitOptions.awaitFirst(
                globalOptions,
                clock,
                "operations",
                item -> item.path("id").asString("").equals(id) && ended(globalOptions.output(), item),
                stillRunning(id));
    }

    private JsonNode poll(GlobalOptions options, JsonNode started, InstantSource clock) {
        String id = started.path("id").asString();
        JsonNode operation = started;
        Instant answered = clock.instant();
        Instant end = answered.plus(ApiRequests.parseDuration(waitOptions.timeout));
        while (clock.instant().isBefore(end)) {
            if (replacesLocalMaster && options.isLocalWorker()) {
                return demoted(options.output(), operation);
            }
            try {
                operation =
                        options.client().get(ApiRequests.of("operations", id)).json();
                if (ended(options.output(), operation)) {
                    return operation;
                }
                answered = clock.instant();
            } catch (CliException e) {
                if (clock.instant().isAfter(answered.plus(restartTimeout))) {
                    throw e;
                }
                options.reconnect();
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
        throw new CliException(ExitCode.UNKNOWN, stillRunning(id));
    }

    /** The demotion is a swap's last step, and it ends root's access to the API on this machine. */
    private static JsonNode demoted(OutputPrinter output, JsonNode last) {
        output.note("The swap is complete, and this node is a worker. Run further commands on the new" + " master.");
        ObjectNode done = last.deepCopy().asObject();
        ObjectNode status = done.withObjectProperty("status").put("state", "Succeeded");
        status.path("stages").forEach(stage -> stage.asObject().put("state", "Succeeded"));
        return done;
    }

    private String stillRunning(String id) {
        return "The operation is still running after %s. See 'covey operation show %s'."
                .formatted(waitOptions.timeout, id);
    }

    private boolean ended(OutputPrinter output, JsonNode operation) {
        JsonNode status = operation.path("status");
        if (status.path("attempt").asInt(0) < operation.path("attempt").asInt(0)) {
            return false; // status of the previous attempt
        }
        for (JsonNode stage : status.path("stages")) {
            String name = CellFormatter.text(stage.path("name"));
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
    private void log(OutputPrinter output, JsonNode status) {
        String outcome = CellFormatter.text(status.path("result"));
        List<String> log = lines(status);
        for (String line : log.subList(known(log), log.size())) {
            if (!line.equals(outcome)) {
                output.note("  " + line);
            }
        }
        logged = log;
    }

    /** Returns how many leading lines were already printed. Masters keep only the tail of the log. */
    private int known(List<String> log) {
        int many = Math.min(logged.size(), log.size());
        while (!logged.subList(logged.size() - many, logged.size()).equals(log.subList(0, many))) {
            many--;
        }
        return many;
    }

    private static List<String> lines(JsonNode status) {
        return status.path("log").valueStream().map(CellFormatter::text).toList();
    }
}
