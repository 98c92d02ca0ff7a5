package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.SecretReader;
import dev.covey.cli.command.WriteHook;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.json.Json;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What {@code covey webhook} adds to the commands that are derived from the kind. */
@Command(name = "webhook")
public final class WebhookCommands {
    @Command(name = "test", description = "Sends a test message and prints the response.")
    void test(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "WEBHOOK", description = "The webhook's name or id.") String name) {
        Api.WebhookAnswer answer =
                Api.WebhookAnswer.of(options.client().post(ApiRequests.of("webhooks", name) + ":test", Json.object()));
        options.output().done(answer, "Response: " + CellFormatter.text(answer.answer()));
    }

    /** Generates the signing secret of a new webhook unless one is given, and prints it once. */
    public static final class Create implements WriteHook {
        @Option(
                names = "--secret-stdin",
                description = "Read the secret, or a Telegram bot's token, from standard input.")
        boolean secretFromInput;

        private String note = "";

        @Override
        public void complete(GlobalOptions options, ObjectNode body) {
            if (secretFromInput) {
                Api.CreateWebhookRequest.of(body).secret(SecretReader.fromInput());
            } else if (!body.has(Api.CreateWebhookRequest.SECRET)
                    && !body.has(Api.CreateWebhookRequest.TELEGRAM_CHAT)) {
                String secret = randomSecret();
                Api.CreateWebhookRequest.of(body).secret(secret);
                note = "\nMessages are signed with this secret, shown only here: " + secret;
            }
        }

        @Override
        public void finish(GlobalOptions options, JsonNode written, String sentence) {
            options.output().done(written, sentence + note);
        }

        /** Two random UUIDs have 244 random bits. */
        private static String randomSecret() {
            ByteBuffer bytes = ByteBuffer.allocate(32);
            for (int i = 0; i < 2; i++) {
                UUID random = UUID.randomUUID();
                bytes.putLong(random.getMostSignificantBits());
                bytes.putLong(random.getLeastSignificantBits());
            }
            return "whsec_" + Base64.getEncoder().encodeToString(bytes.array());
        }
    }
}
