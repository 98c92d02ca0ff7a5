package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import java.net.URI;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends an event to a Telegram chat with the Bot API's method {@code sendMessage} (https://core.telegram.org/bots/api).
 * The request's URL contains the token, and a proxy may echo the URL, so errors quote no text of the response.
 */
record TelegramSender(WebhookTarget bot, WebhookSettings settings) {
    static final String DEFAULT_API = "https://api.telegram.org";

    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    /**
     * Sends one message and returns the HTTP status as text.
     *
     * @throws ProblemException with {@link Problem.Unavailable} if Telegram asks for a pause
     */
    String send(String cluster, EventSpec event) throws InterruptedException {
        URI url = URI.create("%s/bot%s/sendMessage".formatted(bot.url(), bot.secret()));
        var request = new OutboundRequest("POST", url, OutboundPolicy.ADMINISTRATOR)
                .header("Content-Type", "application/json")
                .body(body(cluster, event));
        try (OutboundResponse response = request.send(WebhookSender.LONGEST)) {
            JsonNode answer = response.json(MAX_RESPONSE_BYTES);
            if (!answer.path("ok").asBoolean(false)) {
                throw refusal(response.status(), answer.path("parameters"));
            }
            return "HTTP status " + response.status();
        } catch (OutboundException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw WebhookSender.failed(bot.host(), String.valueOf(e.getMessage()));
        }
    }

    /** The text is plain, so names need no escaping. The longest event fits into Telegram's 4,096 characters. */
    private byte[] body(String cluster, EventSpec event) {
        ObjectNode body = Json.object()
                .put("chat_id", settings.telegramChat())
                .put("text", "%s: %s\n%s".formatted(cluster, EnumNames.of(event.severity()), event.text()))
                .put("disable_notification", event.severity() == EventSpec.Severity.NOTICE);
        body.putObject("link_preview_options").put("is_disabled", true);
        if (settings.telegramTopic() != 0) {
            body.put("message_thread_id", settings.telegramTopic());
        }
        return Json.bytes(body);
    }

    private ProblemException refusal(int status, JsonNode parameters) {
        long seconds = Math.min(parameters.path("retry_after").asLong(0), WebhookSender.LONGEST_PAUSE.toSeconds());
        if (seconds > 0) {
            return new ProblemException(new Problem.Unavailable(
                    "Telegram accepts the next message in %d seconds.".formatted(seconds),
                    Duration.ofSeconds(seconds)));
        }
        long newChat = parameters.path("migrate_to_chat_id").asLong(0);
        if (newChat != 0) {
            return WebhookSender.failed(bot.host(), "the group has a new id. Set the Telegram chat to " + newChat);
        }
        String advice = switch (status) {
            case 400 -> "Check the chat and the topic, and that the bot may write there";
            case 401 -> "Check the bot's token";
            case 403 -> "Add the bot to the group or channel, or send it /start in a private chat";
            case 200, 404 -> "Check the address of the Bot API";
            default -> "The Bot API may be unavailable";
        };
        return WebhookSender.failed(bot.host(), "it answered with HTTP status %d. %s".formatted(status, advice));
    }
}
