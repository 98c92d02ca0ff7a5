package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The cluster state that the status commands print. The first three components use the API's JSON format.
 *
 * @param problems the cause and remedy of each problem
 * @param answered false if no master answered and the data comes from the node's disk
 */
public record StatusReport(
        JsonNode cluster, JsonNode masters, JsonNode nodes, List<String> problems, boolean answered) {

    /** The field that a node adds to the quorum, with its own verdict as a text. */
    public static final String SUMMARY = "summary";

    /** The field that a node adds to the quorum, to say whether its verdict is certain. */
    public static final String CERTAIN = "certain";

    /** The field that a node adds to another's status without a quorum, with the state that it had before. */
    public static final String LAST_KNOWN = "lastKnown";

    /** Examines the cluster from a node on this machine. The program supplies it. */
    @FunctionalInterface
    public interface Source {
        /** Blocks for little more than the time-out, which applies to each master. */
        StatusReport examine(Path dataDirectory, Duration timeout);
    }

    /** Adds the problems, if there are any, to a document for programs. */
    public JsonNode withProblems(JsonNode document) {
        if (!problems.isEmpty() && document instanceof ObjectNode object) {
            problems.forEach(object.putArray("problems")::add);
        }
        return document;
    }

    /** Prints the problems for a person, and ends with exit code 6 if no master answered. */
    public void finish(OutputPrinter output) {
        if (!output.isMachineReadable()) {
            problems.forEach(problem -> output.note("Problem: " + CellFormatter.safe(problem)));
        }
        if (!answered) {
            throw new CliException(ExitCode.UNAVAILABLE, "No master answered; this is only what this machine knows.");
        }
    }
}
