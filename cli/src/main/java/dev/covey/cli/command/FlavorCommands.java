package dev.covey.cli.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey flavor} commands that are not derived from the kind. */
@Command(name = "flavor")
public final class FlavorCommands {

    private static final String ALL = "flavors";

    @Command(name = "room", description = "Shows how many more instances of a flavor would fit.")
    void room(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "FLAVOR", description = "The flavor's name or id.") String name) {
        JsonNode room =
                options.client().get(ApiRequests.of(ALL, name) + "/room").json();
        options.output()
                .done(
                        room,
                        "There is room for " + room.path("instances").asInt() + " more with flavor '" + name + "'.");
    }
}
