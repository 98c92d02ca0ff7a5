package dev.covey.master.vpn.shops;

import dev.covey.master.cluster.notifications.ShopMessages;
import dev.covey.master.cluster.notifications.WebhookMessage;
import dev.covey.master.vpn.limits.UserEvent;
import dev.covey.master.vpn.subscription.UserLinks;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes users' events as Marzban and Remnawave do. A message has the user as they are when it is sent, without links.
 */
public final class ShopWebhooks implements ShopMessages {
    private static final UserLinks NO_LINKS = new UserLinks("", List.of());

    @Override
    public Optional<JsonNode> body(ShopSettings.ShopApi format, WebhookMessage message, Resources resources) {
        return message.user()
                .flatMap(account -> resources.getIfReadable(VpnKinds.USER, account.id()))
                .map(user -> new ShopUser(user, resources, message.at()))
                .flatMap(user -> Stream.of(UserEvent.values())
                        // A shop would end the subscription of a user who has paid since.
                        .filter(event ->
                                event.reason().equals(message.event().reason()) && stillHolds(event, user, message))
                        .findFirst()
                        .flatMap(event -> format == ShopSettings.ShopApi.MARZBAN
                                ? marzban(event, user, message)
                                : Optional.of(remnawave(event, user, message))));
    }

    private static boolean stillHolds(UserEvent event, ShopUser user, WebhookMessage message) {
        return switch (event) {
            case FIRST_CONNECTED, NEAR_LIMIT -> true;
            case LIMITED -> user.state() != UserStatus.State.ACTIVE;
            case EXPIRING, EXPIRED ->
                user.settings().expiresAt().equals(message.user().flatMap(WebhookMessage.Account::expiresAt));
        };
    }

    private static long hoursLeft(WebhookMessage message) {
        return message.user().flatMap(WebhookMessage.Account::reminderHours).orElse(0L);
    }

    private static Optional<JsonNode> marzban(UserEvent event, ShopUser user, WebhookMessage message) {
        ObjectNode json = Json.object()
                .put("username", user.resource().name())
                .put("tries", 0)
                .put("enqueued_at", message.at().getEpochSecond())
                .put("send_at", message.at().getEpochSecond())
                .set("user", MarzbanUser.of(user, NO_LINKS));
        Optional<ObjectNode> action = switch (event) {
            case FIRST_CONNECTED -> Optional.empty();
            case NEAR_LIMIT ->
                Optional.of(
                        json.put("action", "reached_usage_percent").put("used_percent", UserEvent.NEAR_LIMIT_PERCENT));
            case LIMITED -> Optional.of(json.put("action", "user_limited"));
            case EXPIRING ->
                Optional.of(
                        json.put("action", "reached_days_left").put("days_left", Math.ceilDiv(hoursLeft(message), 24)));
            case EXPIRED -> Optional.of(json.put("action", "user_expired"));
        };
        return action.map(json.arrayNode()::add);
    }

    private static JsonNode remnawave(UserEvent event, ShopUser user, WebhookMessage message) {
        String name = switch (event) {
            case FIRST_CONNECTED -> "first_connected";
            case NEAR_LIMIT -> "bandwidth_usage_threshold_reached";
            case LIMITED -> "limited";
            case EXPIRING -> "expiration";
            case EXPIRED -> "expired";
        };
        return Json.object()
                .put("scope", "user")
                .put("event", "user." + name)
                .put("timestamp", RemnawaveUser.time(message.at()))
                .set(
                        "data",
                        RemnawaveUser.of(user, "")
                                .put(
                                        "lastTriggeredThreshold",
                                        event == UserEvent.NEAR_LIMIT ? UserEvent.NEAR_LIMIT_PERCENT : 0))
                .set("meta", event == UserEvent.EXPIRING ? Json.object().put("expiration", -hoursLeft(message)) : null);
    }
}
