package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey loadbalancer} commands. */
@Command(name = "loadbalancer", description = "Shows the load balancers of elastic clusters.")
public final class LoadBalancerCommands {

    private static final String ALL = "loadbalancers";

    @Command(name = "list", description = "Lists load balancers.")
    void list(@Mixin GlobalOptions options) {
        TextTable table = new TextTable(
                TableColumn.at("CLUSTER", "/name"),
                TableColumn.at("WORKER", "/nodeName"),
                TableColumn.at("PORT", "/port"),
                TableColumn.at("SERVES", "/serves"),
                new TableColumn("INSTANCES", LoadBalancerCommands::members),
                TableColumn.at("WHY", "/why"),
                TableColumn.at("ID", "/id"));
        options.output().list(options.client().list(ApiRequests.of(ALL)), table, "There are no load balancers.");
    }

    private static String members(JsonNode balancer) {
        return String.join(
                ", ",
                balancer.path("members")
                        .valueStream()
                        .map(m ->
                                CellFormatter.text(m.path("instanceName")) + " " + CellFormatter.text(m.path("health")))
                        .toList());
    }

    @Command(name = "show", description = "Shows one load balancer.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = "The load balancer's id.") String id) {
        options.output().show(options.client().get(ApiRequests.of(ALL, id)).json());
    }
}
