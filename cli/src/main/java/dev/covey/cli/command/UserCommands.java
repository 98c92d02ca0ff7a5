package dev.covey.cli.command;

import dev.covey.cli.output.TerminalQrCode;
import dev.covey.model.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey user} commands that are not derived from the kind. */
@Command(name = "user")
public final class UserCommands {

    private static final String ALL = "users";

    @Command(name = "link", description = "Prints a user's subscription link.")
    void link(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name,
            @Option(names = "--direct", description = "Print direct client links instead.") boolean direct) {
        JsonNode links =
                options.client().get(ApiRequests.of(ALL, name) + "/link").json();
        if (options.output().isMachineReadable()) {
            options.output().document(links);
        } else if (direct) {
            options.output()
                    .lines(links.path("links")
                            .valueStream()
                            .map(l -> l.path("link").asString(""))
                            .toList());
        } else {
            options.output().value(links.path("subscriptionUrl").asString(""));
        }
    }

    @Command(name = "qr", description = "Shows the subscription link as a QR code.")
    void qr(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "USER", description = "The user's name or id.") String name,
            @Option(names = "--direct", description = "Show the first direct client link instead.") boolean direct) {
        JsonNode links =
                options.client().get(ApiRequests.of(ALL, name) + "/link").json();
        String text = direct
                ? links.at("/links/0/link").asString("")
                : links.path("subscriptionUrl").asString("");
        if (options.output().isMachineReadable()) {
            options.output().document(Json.object().put("link", text));
        } else {
            options.output().lines(TerminalQrCode.lines(text));
        }
    }
}
