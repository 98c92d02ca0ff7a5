package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code covey node readdress} command. The node module extends this command, so that it also works without a
 * quorum.
 */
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

    @Mixin
    ConfirmOption confirm = new ConfirmOption();

    @Override
    public void run() {
        Api.UpdateNodeRequest body = new Api.UpdateNodeRequest()
                .links(links.links().stream()
                        .map(link ->
                                Api.UpdateNodeRequest.Link.of(Json.tree(link).removeNulls()))
                        .toList());
        ApiReply changed = confirm.client(options).patch(ApiRequests.of(NodeCommands.ALL, node), body);
        options.output().done(changed, "Node '" + node + "' has its new addresses.");
    }
}
