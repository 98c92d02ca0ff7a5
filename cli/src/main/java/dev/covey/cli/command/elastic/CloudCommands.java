package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.KindCommands;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.elastic.ElasticKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;

/** The {@code covey cloud} commands that are not derived from the kind. */
@Command(name = "cloud")
public final class CloudCommands {

    private static final String ALL = "clouds";

    @Command(name = "show", description = "Shows a cloud and its available resources.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "CLOUD", description = "The cloud's name or id.") String name) {
        Api.Cloud cloud = Api.Cloud.of(options.client().get(ApiRequests.of(ALL, name)));
        ApiReply offer = options.client().get(ApiRequests.of(ALL, name) + "/inventory");
        List<Column> offered = new ArrayList<>();
        offer.json().forEachEntry((kind, items) -> {
            ArrayNode names = cloud.object().putArray(kind);
            items.forEach(item -> names.add(Api.ProjectInventory.Image.of(item).nameJson()));
            offered.add(Column.of(
                    "Its " + CellFormatter.safe(kind).replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT), kind));
        });
        KindCommands.columns(ElasticKinds.CLOUD).and(offered).show(options.output(), cloud);
    }
}
