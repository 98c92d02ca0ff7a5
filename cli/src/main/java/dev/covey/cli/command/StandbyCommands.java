package dev.covey.cli.command;

import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey standby} commands, for off-site observers. */
@Command(name = "standby", description = "Manages off-site standby copies of the cluster.")
public final class StandbyCommands {

    private static final TextTable TABLE = new TextTable(
            TableColumn.at("NAME", "/name"),
            TableColumn.at("STATE", "/state"),
            TableColumn.at("ZONE", "/zone"),
            TableColumn.at("ENTRIES BEHIND", "/lagEntries"),
            TableColumn.at("LAST CONTACT MS", "/lastContactMillis"),
            TableColumn.at("ID", "/node"));

    @Command(name = "status", description = "Lists observers and their replication lag.")
    void status(@Mixin GlobalOptions options) {
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        for (JsonNode member :
                options.client().get(ApiRequests.of("masters")).json().path("items")) {
            if (member.path("observer").asBoolean(false)) {
                items.add(member);
            }
        }
        options.output()
                .list(
                        answer,
                        TABLE,
                        "There are no observers. Create a join string for one with 'covey join-info"
                                + " --role observer'.");
    }
}
