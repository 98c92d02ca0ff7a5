package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey webhook} commands. */
@Command(name = "webhook", description = "Configures a webhook for events.")
public final class WebhookCommands {

    private static final String WEBHOOK = ApiRequests.of("webhook");

    @Command(name = "show", description = "Shows the webhook settings.")
    void show(@Mixin GlobalOptions options) {
        JsonNode webhook = options.client().get(ApiRequests.cluster()).json().path("webhook");
        if (webhook.isMissingNode()) {
            throw new CliException(ExitCode.NOT_FOUND, "There is no webhook. Set one up with 'covey webhook set'.");
        }
        options.output().show(webhook);
    }

    @Command(
            name = "set",
            description = "Sets the webhook URL and prints the signing secret. Requests follow the"
                    + " Standard Webhooks specification.")
    void set(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "URL", description = "HTTPS URL that receives events.") String url,
            @Option(
                            names = "--severity",
                            paramLabel = "notice|warning|alarm",
                            defaultValue = "warning",
                            description = "Minimum severity to send. Defaults to warning.")
                    String severity,
            @Option(
                            names = "--secret-stdin",
                            description = "Read the secret from standard input instead of generating" + " one.")
                    boolean secretFromInput,
            @Option(names = "--audit", description = "Send the entries of the audit log too.") boolean audit,
            @Option(names = "--users", description = "Send users' events too, for a shop or a bot.") boolean users) {
        String secret = secretFromInput ? SecretReader.fromInput() : secret();
        JsonNode answer = options.client()
                .put(
                        WEBHOOK,
                        ApiRequests.body(
                                "url", url, "secret", secret, "severity", severity, "audit", audit, "users", users))
                .json();
        String confirmation = "Webhook saved. Try it with 'covey webhook test'.";
        options.output()
                .done(
                        answer,
                        secretFromInput
                                ? confirmation
                                : confirmation + "\n" + "Messages are signed with this secret, shown only here: "
                                        + secret);
    }

    /** Two random UUIDs have 244 random bits. */
    private static String secret() {
        ByteBuffer bytes = ByteBuffer.allocate(32);
        for (int i = 0; i < 2; i++) {
            UUID random = UUID.randomUUID();
            bytes.putLong(random.getMostSignificantBits());
            bytes.putLong(random.getLeastSignificantBits());
        }
        return "whsec_" + Base64.getEncoder().encodeToString(bytes.array());
    }

    @Command(name = "test", description = "Sends a test message and prints the response.")
    void test(@Mixin GlobalOptions options) {
        JsonNode answer =
                options.client().post(WEBHOOK + ":test", ApiRequests.body()).json();
        options.output().done(answer, "Response: " + CellFormatter.text(answer.path("answer")));
    }

    @Command(name = "delete", description = "Removes the webhook.")
    void delete(@Mixin GlobalOptions options, @Mixin ConfirmOption confirm) {
        confirm.ask("Remove the webhook");
        options.client().delete(WEBHOOK);
        options.output().deleted("webhook", "Webhook removed.");
    }
}
