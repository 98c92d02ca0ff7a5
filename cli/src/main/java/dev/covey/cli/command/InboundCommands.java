package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey inbound} commands that are not derived from the kind. */
@Command(name = "inbound")
public final class InboundCommands {

    @Command(name = "who", description = "Finds the users who reached an address, in the connection logs.")
    void who(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "HOST[:PORT]", description = "The address or name that was reached.") String to,
            @Option(
                            names = "--node",
                            required = true,
                            paramLabel = "NODE",
                            description = "The worker that the complaint is about.")
                    String node,
            @Option(
                            names = "--at",
                            paramLabel = "TIME",
                            description = "When, such as 2031-01-31T12:00:00Z. Defaults to now.")
                    @Nullable
                    String at,
            @ApiField("withinSeconds")
                    @Option(
                            names = "--within",
                            defaultValue = "10m",
                            paramLabel = "DURATION",
                            description = "How far to look before and after that. Defaults to 10m.")
                    String within) {
        String query = ApiRequests.query("to", to) + "&withinSeconds="
                + ApiRequests.parseDuration(within).toSeconds()
                + (at == null ? "" : "&at=" + ApiClient.encodeSegment(at));
        JsonNode answer = options.client()
                .get(ApiRequests.of("nodes", node) + "/connections" + query)
                .json();
        TextTable table = new TextTable(
                TableColumn.at("USER", "/userName"),
                TableColumn.at("INBOUND", "/inboundName"),
                TableColumn.at("DESTINATION", "/destination"),
                TableColumn.at("FIRST", "/firstAt"),
                TableColumn.at("LAST", "/lastAt"));
        options.output().list(answer, table, "No such connection is logged.");
        answer.path("gaps").forEach(gap -> options.output().note(gap.asString("")));
    }
}
