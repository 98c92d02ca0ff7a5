package dev.covey.cli.command.cluster.administrators;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.SecretReader;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey oidc} commands. */
@Command(name = "oidc", description = "Configures login through OpenID Connect.")
public final class OidcCommands {

    private static final String PATH = "/v1/oidc";

    @Command(name = "show", description = "Shows the provider, the groups' roles and the removed accounts.")
    void show(@Mixin GlobalOptions options) {
        Api.Oidc settings = Api.Oidc.of(options.client().get(PATH));
        if (!settings.hasIssuer()) {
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
        Api.SetOidcRequest body =
                new Api.SetOidcRequest().issuer(issuer).clientId(clientId).groupsClaim(groupsClaim);
        body.roles(roles.stream().map(OidcCommands::groupRole).toList());
        if (secretFromInput) {
            body.clientSecret(SecretReader.fromInput());
        }
        if (plan) {
            options.output().plan(options.client().put(PATH + "?plan=true", body));
            return;
        }
        ApiReply reply = options.client().put(PATH, body);
        options.output()
                .done(
                        reply,
                        "OpenID Connect is set up. At the provider, allow the console's address with the path /oidc.");
    }

    /** A group from a directory, such as {@code cn=ops}, has equals signs of its own. */
    private static Api.SetOidcRequest.Role groupRole(String text) {
        int at = text.lastIndexOf('=');
        if (at < 0) {
            throw new CliException(ExitCode.USAGE, "--role must be GROUP=ROLE, such as ops=admin.");
        }
        return new Api.SetOidcRequest.Role().group(text.substring(0, at)).role(text.substring(at + 1));
    }

    @Command(name = "readmit", description = "Lets a user whose account was deleted log in again.")
    void readmit(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "The name that their account had.") String name) {
        Api.Oidc settings =
                Api.Oidc.of(options.client().post(PATH + ":readmit", new Api.ReadmitOidcUserRequest().name(name)));
        options.output().done(settings, "'" + name + "' may log in again.");
    }

    @Command(name = "delete", description = "Turns it off, and deletes the provider's accounts with their tokens.")
    void delete(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm) {
        confirm.ask("Turn OpenID Connect off, and delete the accounts that use it");
        options.client().delete(PATH);
        options.output().deleted("oidc", "OpenID Connect is off.");
    }
}
