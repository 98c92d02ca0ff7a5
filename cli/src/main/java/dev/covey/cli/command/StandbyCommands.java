package dev.covey.cli.command;

import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import dev.covey.model.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey standby} commands, for off-site observers. */
@Command(name = "standby", description = "Manages off-site standby copies of the cluster.")
public final class StandbyCommands {

    private static final Table TABLE =
            new Table(
                    Column.at("NAME", "/name"),
                    Column.at("STATE", "/state"),
                    Column.at("ZONE", "/zone"),
                    Column.at("ENTRIES BEHIND", "/lagEntries"),
                    Column.at("LAST CONTACT MS", "/lastContactMillis"),
                    Column.at("ID", "/node"));

    @Command(name = "status", description = "Lists observers and their replication lag.")
    void status(@Mixin Connection connection) {
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        for (JsonNode member : connection.client().get(Api.of("masters")).json().path("items")) {
            if (member.path("observer").asBoolean(false)) {
                items.add(member);
            }
        }
        connection
                .output()
                .list(
                        answer,
                        TABLE,
                        "There are no observers. Create a join string for one with 'covey join-info"
                                + " --role observer'.");
    }
}
