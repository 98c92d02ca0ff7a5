package dev.covey.cli.command.vpn;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
        Api.ConnectionSearch answer =
                Api.ConnectionSearch.of(options.client().get(ApiRequests.of("nodes", node) + "/connections" + query));
        TextTable<Api.ConnectionSearch.Item> table = new TextTable<>(
                Api.ConnectionSearch.Item::of,
                found -> new TableRow()
                        .text("USER", found.userName())
                        .text("INBOUND", found.inboundName())
                        .text("DESTINATION", found.destination())
                        .text("FIRST", found.firstAt())
                        .text("LAST", found.lastAt()));
        options.output().list(answer, table, "No such connection is logged.");
        answer.gaps().forEach(options.output()::note);
    }
}
