package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey cloud} commands that are not derived from the kind. */
@Command(name = "cloud")
public final class CloudCommands {

    private static final String ALL = "clouds";

    @Command(
            name = "add",
            description = "Verifies credentials and adds a cloud. Omitted options default to the OS_*"
                    + " variables of an openrc file.")
    void add(
            @Mixin GlobalOptions options,
            @Mixin CloudLoginOptions login,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--network",
                            required = true,
                            paramLabel = "NAME-OR-ID",
                            description = "Network to attach servers to.")
                    String network,
            @Option(
                            names = "--public-network",
                            paramLabel = "NAME-OR-ID",
                            description = "External network for public addresses. Defaults to none.")
                    @Nullable
                    String publicNetwork,
            @Option(
                            names = "--dns-zone",
                            paramLabel = "ZONE",
                            description = "DNS zone for cluster names, such as example.org.")
                    @Nullable
                    String dnsZone) {
        var body = login.body("name", name, "network", network, "publicNetwork", publicNetwork, "dnsZone", dnsZone);
        options.output()
                .done(
                        options.client().post(ApiRequests.of(ALL), body).json(),
                        "Cloud '%s' added. List its resources with: covey cloud show %s"
                                .formatted(name, ShellWords.lastArgument(name)));
    }

    @Command(name = "show", description = "Shows a cloud and its available resources.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "CLOUD", description = "The cloud's name or id.") String name) {
        ObjectNode cloud =
                (ObjectNode) options.client().get(ApiRequests.of(ALL, name)).json();
        JsonNode offer =
                options.client().get(ApiRequests.of(ALL, name) + "/offer").json();
        List<Column> offered = new ArrayList<>();
        offer.forEachEntry((kind, items) -> {
            ArrayNode names = cloud.putArray(kind);
            items.forEach(item -> names.add(item.path("name")));
            offered.add(Column.of(
                    "Its " + CellFormatter.safe(kind).replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT), kind));
        });
        KindCommands.columns(Kind.CLOUD).and(offered).show(options.output(), cloud);
    }
}
