package dev.covey.model.cluster;

import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.ValueFormat;
import java.util.List;
import java.util.Optional;

/**
 * What an administrator sets on a webhook.
 *
 * @param url Where messages are posted. Only its host is shown afterwards, because the rest is often secret. For
 *     Telegram, the address of the Bot API, which defaults to https://api.telegram.org.
 * @param secret What messages are signed with: whsec_ and 24-64 bytes in base64. For Telegram, the bot's token.
 * @param events Whether it receives the cluster's events.
 * @param severity The lowest severity of the cluster's events that it receives.
 * @param audit Whether it receives the entries of the audit log.
 * @param users Whether it receives users' events: first connected, near the limit, limited, expiring and expired.
 * @param types The only types of message that it receives, such as node_lost or audit.user.*. Empty for all.
 * @param telegramChat The Telegram chat to which a bot sends the messages: its numeric id, or a public @name.
 * @param telegramTopic The id of a topic in that Telegram chat; 0 for none.
 * @param shopFormat Writes users' events as this panel does, for a shop that expects it. It then gets nothing else.
 */
public record WebhookSettings(
        @Setting(writeOnly = true, label = "URL") @Destination
        Optional<String> url,

        @Setting(writeOnly = true, option = "--secret-file", format = ValueFormat.FILE)
        Optional<String> secret,

        @Setting(byDefault = "true") boolean events,
        @Setting(byDefault = "\"warning\"") EventSpec.Severity severity,
        @Setting(byDefault = "false") boolean audit,
        @Setting(byDefault = "false") boolean users,

        @Setting(byDefault = "[]", option = "--type", label = "TYPE")
        List<String> types,

        @Setting(byDefault = "\"\"", label = "CHAT") String telegramChat,

        @Setting(byDefault = "0", min = 0, max = Integer.MAX_VALUE, label = "ID")
        int telegramTopic,

        @SinceLevel(3) @Setting(byDefault = "\"none\"", fixed = true)
        ShopSettings.ShopApi shopFormat) {
    public WebhookSettings {
        if (shopFormat != ShopSettings.ShopApi.NONE) {
            FieldChecks.require(telegramChat.isEmpty(), "shopFormat", "is not for a Telegram chat.");
            events = false;
            audit = false;
            users = true;
        }
        types = List.copyOf(types);
        FieldChecks.maxCount("types", types.size(), 64);
        types.forEach(type -> FieldChecks.that(
                type.matches("[a-z0-9_.-]{1,64}\\*?"),
                "types",
                "a type such as node_lost, or its beginning followed by *",
                type));
        FieldChecks.require(
                events || audit || users,
                "events",
                "cannot be turned off unless it receives the audit log or users' events.");
        // The refusal does not quote the value, which may be a token in the wrong field.
        FieldChecks.require(
                telegramChat.matches("(-?[0-9]{1,19}|@\\w{4,32})?"),
                "telegramChat",
                "must be a chat's id such as -1001234567890, or a public name such as @my_channel.");
        FieldChecks.range("telegramTopic", telegramTopic, 0, Integer.MAX_VALUE);
        FieldChecks.require(telegramTopic == 0 || !telegramChat.isEmpty(), "telegramTopic", "needs a Telegram chat.");
    }

    /** Returns whether the receiver is a Telegram chat. */
    public boolean sendsToTelegram() {
        return !telegramChat.isEmpty();
    }

    /** Returns whether a type of message passes the filter. */
    public boolean wants(String type) {
        return types.isEmpty()
                || types.stream()
                        .anyMatch(wanted -> wanted.endsWith("*")
                                ? type.startsWith(wanted.substring(0, wanted.length() - 1))
                                : type.equals(wanted));
    }

    /** Returns a copy without the URL and the secret. */
    public WebhookSettings withoutTarget() {
        return new WebhookSettings(
                Optional.empty(),
                Optional.empty(),
                events,
                severity,
                audit,
                users,
                types,
                telegramChat,
                telegramTopic,
                shopFormat);
    }

    @Override
    public String toString() {
        return "WebhookSettings[redacted]";
    }
}
