package dev.covey.cli.command;

import dev.covey.model.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey node readdress} command. A node's own program extends it for use offline. */
@Command(
        name = "readdress",
        description = {
            "Changes the addresses that other nodes use for a node.",
            "On a master it also works without quorum, and while Covey is stopped. If all masters"
                    + " have moved, run it there once for each master and witness."
        })
public class ReaddressCommand implements Runnable {

    @Mixin
    protected GlobalOptions options = new GlobalOptions();

    @Parameters(paramLabel = "NODE", description = "The node's name or id.")
    protected String node = "";

    @Mixin
    protected LinkOptions links = new LinkOptions();

    @Override
    public void run() {
        ObjectNode body = ApiRequests.body();
        ArrayNode all = body.putArray("links");
        links.links().forEach(link -> all.add(Json.tree(link).removeNulls()));
        JsonNode changed = options.client()
                .patch(ApiRequests.of(NodeCommands.ALL, node), body)
                .json();
        options.output().done(changed, "Node '" + node + "' has its new addresses.");
    }
}
