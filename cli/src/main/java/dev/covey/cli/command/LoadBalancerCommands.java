package dev.covey.cli.command;

import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey loadbalancer} commands. */
@Command(name = "loadbalancer", description = "Shows the load balancers of elastic clusters.")
public final class LoadBalancerCommands {

    private static final String ALL = "loadbalancers";

    @Command(name = "list", description = "Lists load balancers.")
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("CLUSTER", "/name"),
                        Column.at("WORKER", "/nodeName"),
                        Column.at("PORT", "/port"),
                        Column.at("SERVES", "/serves"),
                        new Column("INSTANCES", LoadBalancerCommands::members),
                        Column.at("WHY", "/why"),
                        Column.at("ID", "/id"));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no load balancers.");
    }

    private static String members(JsonNode balancer) {
        return String.join(
                ", ",
                balancer.path("members")
                        .valueStream()
                        .map(
                                m ->
                                        Cells.text(m.path("instanceName"))
                                                + " "
                                                + Cells.text(m.path("health")))
                        .toList());
    }

    @Command(name = "show", description = "Shows one load balancer.")
    void show(
            @Mixin Connection connection,
            @Parameters(paramLabel = "ID", description = "The load balancer's id.") String id) {
        connection.output().show(connection.client().get(Api.of(ALL, id)).json());
    }
}
