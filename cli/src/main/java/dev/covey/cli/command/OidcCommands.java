package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey oidc} commands. */
@Command(name = "oidc", description = "Configures login through OpenID Connect.")
public final class OidcCommands {

    private static final String PATH = "/v1/oidc";

    @Command(name = "show", description = "Shows the provider, the groups' roles and the removed accounts.")
    void show(@Mixin GlobalOptions options) {
        JsonNode settings = options.client().get(PATH).json();
        if (!settings.has("issuer")) {
            throw new CliException(ExitCode.NOT_FOUND, "There is no OpenID provider. Set one with 'covey oidc set'.");
        }
        options.output().show(settings);
    }

    @Command(
            name = "set",
            description = "Sets the provider and the groups' roles. Accounts that are left without a role are deleted.")
    void set(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ISSUER", description = "The provider's URL, exactly as it names itself.")
                    String issuer,
            @Option(
                            names = "--client-id",
                            paramLabel = "ID",
                            required = true,
                            description = "This cluster's client at the provider.")
                    String clientId,
            @ApiField("clientSecret")
                    @Option(
                            names = "--secret-stdin",
                            description = "Read the client's secret from standard input. Defaults to the stored one.")
                    boolean secretFromInput,
            @ApiField("roles")
                    @Option(
                            names = "--role",
                            paramLabel = "GROUP=ROLE",
                            required = true,
                            description =
                                    "Give a group the role admin, operator, support or viewer. Repeat it for each group.")
                    List<String> roles,
            @Option(
                            names = "--groups-claim",
                            paramLabel = "CLAIM",
                            defaultValue = "groups",
                            description = "The claim that lists a user's groups. Defaults to groups.")
                    String groupsClaim,
            @Option(names = "--plan", description = "Show what would happen without changing anything.") boolean plan) {
        ObjectNode body = ApiRequests.body("issuer", issuer, "clientId", clientId, "groupsClaim", groupsClaim);
        body.putArray("roles")
                .addAll(roles.stream().map(OidcCommands::groupRole).toList());
        if (secretFromInput) {
            body.put("clientSecret", SecretReader.fromInput());
        }
        if (plan) {
            options.output()
                    .plan(options.client().put(PATH + "?plan=true", body).json());
            return;
        }
        options.output()
                .done(
                        options.client().put(PATH, body).json(),
                        "OpenID Connect is set up. At the provider, allow the console's address with the path /oidc.");
    }

    /** A group from a directory, such as {@code cn=ops}, has equals signs of its own. */
    private static JsonNode groupRole(String text) {
        int at = text.lastIndexOf('=');
        if (at < 0) {
            throw new CliException(ExitCode.USAGE, "--role must be GROUP=ROLE, such as ops=admin.");
        }
        return ApiRequests.body("group", text.substring(0, at), "role", text.substring(at + 1));
    }

    @Command(name = "readmit", description = "Lets a user whose account was deleted log in again.")
    void readmit(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "The name that their account had.") String name) {
        JsonNode settings = options.client()
                .post(PATH + ":readmit", ApiRequests.body("name", name))
                .json();
        options.output().done(settings, "'" + name + "' may log in again.");
    }

    @Command(name = "delete", description = "Turns it off, and deletes the provider's accounts with their tokens.")
    void delete(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm) {
        confirm.ask("Turn OpenID Connect off, and delete the accounts that use it");
        options.client().delete(PATH);
        options.output().deleted("oidc", "OpenID Connect is off.");
    }
}
