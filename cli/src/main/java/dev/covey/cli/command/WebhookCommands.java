package dev.covey.cli.command;

import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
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

    private static final String WEBHOOK = Api.of("webhook");

    @Command(name = "show", description = "Shows the webhook settings.")
    void show(@Mixin Connection connection) {
        JsonNode webhook = connection.client().get(Api.cluster()).json().path("webhook");
        if (webhook.isMissingNode()) {
            throw new Refusal(
                    ExitCode.NOT_FOUND,
                    "There is no webhook. Set one up with 'covey webhook set'.");
        }
        connection.output().show(webhook);
    }

    @Command(
            name = "set",
            description =
                    "Sets the webhook URL and prints the signing secret. Requests follow the"
                            + " Standard Webhooks specification.")
    void set(
            @Mixin Connection connection,
            @Parameters(paramLabel = "URL", description = "HTTPS URL that receives events.")
                    String url,
            @Option(
                            names = "--severity",
                            paramLabel = "notice|warning|alarm",
                            defaultValue = "warning",
                            description = "Minimum severity to send. Defaults to warning.")
                    String severity,
            @Option(
                            names = "--secret-stdin",
                            description =
                                    "Read the secret from standard input instead of generating"
                                            + " one.")
                    boolean secretFromInput) {
        String secret = secretFromInput ? Secrets.fromInput() : secret();
        JsonNode answer =
                connection
                        .client()
                        .put(WEBHOOK, Api.body("url", url, "secret", secret, "severity", severity))
                        .json();
        String told = "Webhook saved. Try it with 'covey webhook test'.";
        connection
                .output()
                .done(
                        answer,
                        secretFromInput
                                ? told
                                : told
                                        + "\n"
                                        + "Messages are signed with this secret, shown only here: "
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
    void test(@Mixin Connection connection) {
        JsonNode answer = connection.client().post(WEBHOOK + ":test", Api.body()).json();
        connection.output().done(answer, "Response: " + Cells.text(answer.path("answer")));
    }

    @Command(name = "delete", description = "Removes the webhook.")
    void delete(@Mixin Connection connection, @Mixin Confirm confirm) {
        confirm.ask("Remove the webhook");
        connection.client().delete(WEBHOOK);
        connection.output().gone("webhook", "Webhook removed.");
    }
}
