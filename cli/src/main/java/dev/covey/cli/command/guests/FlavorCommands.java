package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey flavor} commands that are not derived from the kind. */
@Command(name = "flavor")
public final class FlavorCommands {

    private static final String ALL = "flavors";

    @Command(name = "room", description = "Shows how many more instances of a flavor would fit.")
    void room(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "FLAVOR", description = "The flavor's name or id.") String name) {
        Api.Room room = Api.Room.of(options.client().get(ApiRequests.of(ALL, name) + "/room"));
        options.output().done(room, "There is room for " + room.instances() + " more with flavor '" + name + "'.");
    }
}
