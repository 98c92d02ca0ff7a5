package dev.covey.cli.command;

import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey mail} commands. */
@Command(name = "mail", description = "Configures email for alarms and confirmation codes.")
public final class MailCommands {

    private static final String MAIL = Api.of("mail");

    @Command(name = "show", description = "Shows the email settings.")
    void show(@Mixin Connection connection) {
        JsonNode mail = connection.client().get(Api.cluster()).json().path("mail");
        if (mail.isMissingNode()) {
            throw new Refusal(
                    ExitCode.NOT_FOUND, "Mail is not set up. Set it up with 'covey mail set'.");
        }
        connection.output().show(mail);
    }

    @Command(
            name = "set",
            description =
                    "Sets the mail server and recipients. A saved password is kept if the server"
                            + " and user are unchanged.")
    void set(
            @Mixin Connection connection,
            @Mixin Way way,
            @Option(
                            names = "--from",
                            paramLabel = "ADDRESS",
                            required = true,
                            description = "The sender's address.")
                    String from,
            @Option(
                            names = "--to",
                            paramLabel = "ADDRESS",
                            required = true,
                            split = ",",
                            description = "Recipient of codes and alarms; repeatable.")
                    List<String> to) {
        ObjectNode body = way.body();
        body.put("from", from);
        to.forEach(body.withArray("to")::add);
        connection
                .output()
                .done(
                        connection.client().put(MAIL, body).json(),
                        "Mail is set up. Try it with 'covey mail test'.");
    }

    /** The options for the SMTP connection. */
    static final class Way {

        @Parameters(paramLabel = "SERVER", description = "The mail server's name or address.")
        String server = "";

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "SMTP port. Defaults to 587, 465 with tls, or 25 with none.")
        @Nullable Integer port;

        @Option(
                names = "--security",
                paramLabel = "WORD",
                defaultValue = "starttls",
                description =
                        "Encryption: starttls (default), tls or none. Use none only for a mail"
                                + " server on the masters themselves.")
        String security = "starttls";

        @Option(names = "--user", paramLabel = "NAME", description = "SMTP user name.")
        @Nullable String user;

        @Option(names = "--password-stdin", description = "Read the password from standard input.")
        boolean passwordFromInput;

        ObjectNode body() {
            ObjectNode body =
                    Api.body("server", server, "port", port, "security", security, "user", user);
            if (passwordFromInput) {
                body.put("password", Secrets.fromInput());
            }
            return body;
        }
    }

    @Command(name = "test", description = "Sends a test email and prints the server's reply.")
    void test(@Mixin Connection connection) {
        JsonNode answer = connection.client().post(MAIL + ":test", Api.body()).json();
        connection
                .output()
                .done(answer, "The mail server replied: " + Cells.text(answer.path("answer")));
    }

    @Command(name = "delete", description = "Turns email off.")
    void delete(@Mixin Connection connection, @Mixin Confirm confirm) {
        confirm.ask("Stop sending codes and alarms by email");
        connection.client().delete(MAIL);
        connection.output().gone("mail", "Email is turned off.");
    }
}
