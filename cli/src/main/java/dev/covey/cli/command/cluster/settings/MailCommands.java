package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.SecretReader;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey mail} commands. */
@Command(name = "mail", description = "Configures email for alarms and confirmation codes.")
public final class MailCommands {

    private static final String MAIL = ApiRequests.of("mail");

    @Command(name = "show", description = "Shows the email settings.")
    void show(@Mixin GlobalOptions options) {
        Api.Mail mail =
                Api.Cluster.of(options.client().get(ApiRequests.cluster())).mail();
        if (!mail.exists()) {
            throw new CliException(ExitCode.NOT_FOUND, "Mail is not set up. Set it up with 'covey mail set'.");
        }
        options.output().show(mail);
    }

    @Command(
            name = "set",
            description = "Sets the mail server and recipients. A saved password is kept if the server,"
                    + " the user and the OAuth options are unchanged.")
    void set(
            @Mixin GlobalOptions options,
            @Mixin SmtpOptions smtpOptions,
            @Option(names = "--from", paramLabel = "ADDRESS", required = true, description = "The sender's address.")
                    String from,
            @Option(
                            names = "--to",
                            paramLabel = "ADDRESS",
                            required = true,
                            split = ",",
                            description = "Recipient of codes and alarms; repeatable.")
                    List<String> to) {
        Api.SetMailServerRequest body = smtpOptions.body().from(from).to(to);
        options.output().done(options.client().put(MAIL, body), "Mail is set up. Try it with 'covey mail test'.");
    }

    /** The options for the SMTP connection. */
    static final class SmtpOptions {

        @Parameters(paramLabel = "SERVER", description = "The mail server's name or address.")
        String server = "";

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "SMTP port. Defaults to 587, 465 with tls, or 25 with none.")
        @Nullable
        Integer port;

        @Option(
                names = "--security",
                paramLabel = "WORD",
                defaultValue = "starttls",
                description = "Encryption: starttls (default), tls or none. Use none only for a mail"
                        + " server on the masters themselves.")
        String security = "starttls";

        @Option(names = "--user", paramLabel = "NAME", description = "SMTP user name.")
        @Nullable
        String user;

        @Option(names = "--password-stdin", description = "Read the password from standard input.")
        boolean passwordFromInput;

        @ArgGroup(exclusive = false)
        @Nullable
        OauthOptions oauth;

        Api.SetMailServerRequest body() {
            Api.SetMailServerRequest body = new Api.SetMailServerRequest()
                    .server(server)
                    .port(port)
                    .security(security)
                    .user(user);
            if (oauth != null) {
                body.editOauth().tokenUrl(oauth.url).clientId(oauth.client);
            }
            if (passwordFromInput) {
                body.password(SecretReader.fromInput());
            }
            return body;
        }
    }

    /** The options for a login with a token. */
    static final class OauthOptions {

        @Option(
                names = "--oauth-url",
                paramLabel = "URL",
                required = true,
                description =
                        "For Microsoft 365: the token URL of your tenant. The password is then the application's secret.")
        String url = "";

        @Option(names = "--oauth-client", paramLabel = "ID", required = true, description = "The application's id.")
        String client = "";
    }

    @Command(name = "test", description = "Sends a test email and prints the server's reply.")
    void test(@Mixin GlobalOptions options) {
        Api.MailAnswer answer = Api.MailAnswer.of(options.client().post(MAIL + ":test", Json.object()));
        options.output().done(answer, "The mail server replied: " + CellFormatter.text(answer.answer()));
    }

    @Command(name = "delete", description = "Turns email off.")
    void delete(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm) {
        confirm.ask("Stop sending codes and alarms by email");
        options.client().delete(MAIL);
        options.output().deleted("mail", "Email is turned off.");
    }
}
