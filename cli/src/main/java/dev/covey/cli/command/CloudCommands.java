package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.elastic.ElasticKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey cloud} commands that are not derived from the kind. */
@Command(name = "cloud")
public final class CloudCommands {

    private static final String ALL = "clouds";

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
        KindCommands.columns(ElasticKinds.CLOUD).and(offered).show(options.output(), cloud);
    }
}
