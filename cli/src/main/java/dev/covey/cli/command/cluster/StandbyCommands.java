package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code covey standby} commands, for off-site observers. */
@Command(name = "standby", description = "Manages off-site standby copies of the cluster.")
public final class StandbyCommands {

    private static final TextTable<Api.Masters.Item> TABLE = new TextTable<>(
            Api.Masters.Item::of,
            member -> new TableRow()
                    .text("NAME", member.name())
                    .text("STATE", member.state())
                    .text("ZONE", member.zone())
                    .text("ENTRIES BEHIND", member.lagEntriesJson())
                    .text("LAST CONTACT MS", member.lastContactMillisJson())
                    .text("ID", member.node()));

    @Command(name = "status", description = "Lists observers and their replication lag.")
    void status(@Mixin GlobalOptions options) {
        List<Api.Masters.Item> members =
                Api.Masters.of(options.client().get(ApiRequests.of("masters"))).items();
        Api.Masters answer = new Api.Masters()
                .items(members.stream().filter(Api.Masters.Item::observer).toList());
        options.output()
                .list(
                        answer,
                        TABLE,
                        "There are no observers. Create a join string for one with 'covey join-info"
                                + " --role observer'.");
    }
}
