package dev.covey.cli.command.cluster.administrators;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.TailOption;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey admin}, {@code token} and {@code audit} commands. */
public final class AccountCommands {

    private static final String ROLES = "Role: admin, operator, support, viewer or reseller.";

    private AccountCommands() {}

    /** The {@code covey admin} commands. */
    @Command(name = "admin", description = "Manages administrator accounts.")
    public static final class Admins {

        private static final String ALL = "/v1/admins";

        @Command(name = "list", description = "Lists administrators.")
        void list(@Mixin GlobalOptions options) {
            TextTable<Api.Admin> table = new TextTable<>(
                    Api.Admin::of,
                    admin -> new TableRow()
                            .text("NAME", admin.name())
                            .text("ROLE", admin.role())
                            .text("TOTP", admin.totpJson())
                            .text("OIDC", admin.oidcJson())
                            .text("USERS", admin.owned().usersJson())
                            .time("SINCE", admin.createdAt()));
            options.output().list(options.client().list(ALL), table, "There are no administrators.");
        }

        @Command(name = "create", description = "Creates an administrator and prints an initial password.")
        void create(
                @Mixin GlobalOptions options,
                @Mixin QuotaOptions quota,
                @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
                @Option(
                                names = "--role",
                                paramLabel = "ROLE",
                                defaultValue = "admin",
                                description = "Role: admin (default), operator, support, viewer or reseller.")
                        String role) {
            var made = options.client()
                    .post(
                            ALL,
                            quota.addTo(new Api.CreateAdminRequest().name(name).role(role)));
            password(options, made, name);
        }

        @Command(name = "update", description = "Changes an administrator's role or quota.")
        void update(
                @Mixin GlobalOptions options,
                @Mixin QuotaOptions quota,
                @Parameters(paramLabel = "ADMIN", description = "The administrator's name.") String name,
                @Option(names = "--role", paramLabel = "ROLE", description = ROLES) @Nullable String role) {
            var admin = options.client()
                    .patch(
                            ALL + "/" + ApiClient.encodeSegment(name),
                            quota.addTo(new Api.UpdateAdminRequest().role(role)));
            options.output()
                    .done(
                            admin,
                            role == null
                                    ? "Administrator '%s' is updated.".formatted(name)
                                    : "Administrator '%s' has the role %s.".formatted(name, role));
        }

        @Command(name = "policy", description = "Shows or changes the rules for logging in.")
        void policy(
                @Mixin GlobalOptions options,
                @Option(
                                names = "--require-totp",
                                arity = "1",
                                paramLabel = "true|false",
                                description =
                                        "Whether everybody needs a second factor. Those without one are logged out.")
                        @Nullable
                        Boolean required) {
            String path = "/v1/login-policy";
            Api.LoginPolicy policy = Api.LoginPolicy.of(
                    (required == null
                            ? options.client().get(path)
                            : options.client().put(path, new Api.SetLoginPolicyRequest().requireTotp(required))));
            options.output()
                    .done(policy, "A second factor is %s.".formatted(policy.requireTotp() ? "required" : "optional"));
        }

        @Command(name = "reset", description = "Resets an administrator's password and removes their second factor.")
        void reset(
                @Mixin GlobalOptions options,
                @Parameters(paramLabel = "ADMIN", description = "The administrator's name.") String name) {
            String path = ALL + "/" + ApiClient.encodeSegment(name) + ":reset";
            password(options, options.client().post(path, Json.object()), name);
        }

        private static void password(GlobalOptions options, ApiReply reply, String name) {
            Api.AdminWithSecret made = Api.AdminWithSecret.of(reply);
            if (options.output().isMachineReadable()) {
                options.output().document(made);
                return;
            }
            options.output().note("Password for '" + name + "' (must be changed at first login):");
            options.output().value(CellFormatter.text(made.password()));
        }

        @Command(
                name = "delete",
                description = "Deletes an administrator with their sessions, tokens and join strings.")
        void delete(
                @Mixin GlobalOptions options,
                @Mixin ConfirmOption confirm,
                @Parameters(paramLabel = "ADMIN", description = "The administrator's name.") String name) {
            confirm.ask("Delete administrator '" + name + "'");
            options.client().delete(ALL + "/" + ApiClient.encodeSegment(name));
            options.output().deleted(name, "Administrator '" + name + "' deleted.");
        }
    }

    /** The {@code covey token} commands. */
    @Command(name = "token", description = "Manages API tokens.")
    public static final class Tokens {

        private static final String ALL = "/v1/tokens";

        @Command(name = "list", description = "Lists tokens.")
        void list(@Mixin GlobalOptions options) {
            TextTable<Api.Token> table = new TextTable<>(
                    Api.Token::of,
                    token -> new TableRow()
                            .text("NAME", token.name())
                            .text("ROLE", token.role())
                            .text("KINDS", token.kinds())
                            .text("VERBS", token.verbs())
                            .text("PROJECT", token.project())
                            .text("OWNER", token.owner())
                            .text("BY", token.createdBy())
                            .time("EXPIRES", token.expiresAt()));
            options.output().list(options.client().list(ALL), table, "There are no tokens.");
        }

        @Command(name = "create", description = "Creates a token. It is printed only once.")
        void create(
                @Mixin GlobalOptions options,
                @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
                @Option(names = "--role", paramLabel = "ROLE", required = true, description = ROLES) String role,
                @Option(
                                names = "--kinds",
                                paramLabel = "KIND",
                                split = ",",
                                description = "Limit it to these kinds of resources, such as users,routes.")
                        @Nullable
                        List<String> kinds,
                @Option(
                                names = "--verbs",
                                paramLabel = "VERB",
                                split = ",",
                                description = "Limit it to some of read,create,update,delete.")
                        @Nullable
                        List<String> verbs,
                @Option(
                                names = "--project",
                                paramLabel = "PROJECT",
                                description = "Limit it to one project, which need not exist yet.")
                        @Nullable
                        String project,
                @Option(
                                names = "--owner",
                                paramLabel = "ADMIN",
                                description =
                                        "The administrator with whom it ends. Defaults to you; root's tokens have none.")
                        @Nullable
                        String owner,
                @ApiField("expiresAt")
                        @Option(
                                names = "--expires",
                                paramLabel = "WHEN",
                                description = "Expiry date, or a duration such as 90d. Defaults to" + " never.")
                        @Nullable
                        String expires) {
            String at = expires == null
                    ? null
                    : ApiRequests.parseInstant(expires, ApiRequests.clusterTime(options))
                            .toString();
            var body = new Api.CreateTokenRequest()
                    .name(name)
                    .role(role)
                    .kinds(kinds)
                    .verbs(verbs)
                    .project(project)
                    .owner(owner)
                    .expiresAt(at);
            Api.TokenWithSecret made = Api.TokenWithSecret.of(options.client().post(ALL, body));
            if (options.output().isMachineReadable()) {
                options.output().document(made);
            } else {
                options.output().note("The token is shown only once:");
                options.output().value(CellFormatter.text(made.token()));
            }
        }

        @Command(name = "delete", description = "Revokes a token immediately.")
        void delete(
                @Mixin GlobalOptions options,
                @Mixin ConfirmOption confirm,
                @Parameters(paramLabel = "TOKEN", description = "The token's name.") String name) {
            confirm.ask("Delete token '" + name + "'");
            options.client().delete(ALL + "/" + ApiClient.encodeSegment(name));
            options.output().deleted(name, "Token '" + name + "' deleted.");
        }
    }

    /** The {@code covey audit} command. */
    @Command(name = "audit", description = "Shows the audit log.")
    public static final class Audit implements Runnable {

        @Mixin
        GlobalOptions connection = new GlobalOptions();

        @Mixin
        TailOption last = new TailOption();

        @Override
        public void run() {
            TextTable<Api.Audit> table = new TextTable<>(
                    Api.Audit::of,
                    entry -> new TableRow()
                            .time("AT", entry.createdAt())
                            .text("WHO", entry.actor())
                            .text("ACTION", entry.action())
                            .text("SUBJECT", entry.subject())
                            .text("DETAIL", entry.detail()));
            connection
                    .output()
                    .list(connection.client().list("/v1/audit", last.items()), table, "The audit log is empty.");
        }
    }
}
