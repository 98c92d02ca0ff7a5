package dev.covey.master.vpn.shops;

import dev.covey.master.vpn.addresses.LastFetch;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.subscription.UserLinks;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates a user to Marzban's form and back. Each route appears as an inbound with its name as the tag. */
final class MarzbanUser {
    /** The protocol under which all routes are listed. */
    static final String PROTOCOL = "vless";

    private MarzbanUser() {}

    static String status(UserStatus.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    static ObjectNode of(ShopUser user, UserLinks links) {
        UserSettings settings = user.settings();
        ObjectNode json = Json.object()
                .put("username", user.resource().name())
                .put("status", status(user.state()))
                .put("expire", settings.expiresAt().map(Instant::getEpochSecond).orElse(null))
                .put("data_limit", settings.dataLimitBytes() == 0 ? null : settings.dataLimitBytes())
                .put(ResetNames.MARZBAN.field(), ResetNames.MARZBAN.of(user))
                .put("used_traffic", user.usedBytes())
                .put("lifetime_used_traffic", user.lifetimeBytes())
                .put("note", settings.note())
                .put(
                        "on_hold_expire_duration",
                        settings.holdSeconds()
                                .filter(_ -> settings.startsOnFirstUse())
                                .orElse(null))
                .put("on_hold_timeout", time(settings.holdUntil()))
                .put("created_at", time(Optional.of(user.resource().meta().createdAt())))
                .put("online_at", time(user.counter().last().map(UsageCounter.LastTraffic::at)))
                .put("sub_updated_at", time(user.lastFetch().map(LastFetch::at)))
                .put(
                        "sub_last_user_agent",
                        user.lastFetch().flatMap(LastFetch::app).orElse(null))
                .put("subscription_url", links.subscriptionUrl())
                .putNull("next_plan")
                .putNull("admin")
                .putNull("auto_delete_in_days");
        ArrayNode shareLinks = json.putArray("links");
        links.links().forEach(link -> shareLinks.add(link.link()));
        json.putObject("proxies")
                .putObject(PROTOCOL)
                .put("id", user.resource().id())
                .put("flow", "");
        ArrayNode tags = json.putObject("inbounds").putArray(PROTOCOL);
        user.routes().forEach(route -> tags.add(route.name()));
        json.putObject("excluded_inbounds").putArray(PROTOCOL);
        return json;
    }

    /** Returns the settings in a request. A null leaves a setting as it is, and 0 lifts a limit. */
    static ObjectNode settings(ShopFields request, Optional<ShopUser> user) {
        // The last two are PasarGuard's.
        List.of("next_plan", "group_ids", "hwid_limit").forEach(request::refuse);
        ObjectNode patch = Json.object();
        request.text("note").ifPresent(note -> patch.put("note", note));
        request.number("data_limit").ifPresent(bytes -> patch.put("dataLimitBytes", bytes));
        ResetNames.MARZBAN.addTo(patch, request.text(ResetNames.MARZBAN.field()), user);
        request.number("expire").ifPresent(seconds -> {
            FieldChecks.require(seconds < 100_000_000_000L, "expire", "must be seconds since 1970, not milliseconds.");
            patch.put(
                    "expiresAt",
                    seconds == 0 ? null : Instant.ofEpochSecond(seconds).toString());
        });
        request.state().ifPresent(state -> addStatus(patch, state, request));
        List<String> tags = request.value("inbounds").stream()
                .flatMap(JsonNode::valueStream)
                .flatMap(JsonNode::valueStream)
                .map(tag -> tag.asString(""))
                .distinct()
                .toList();
        if (!tags.isEmpty() && !user.map(MarzbanUser::tags).equals(Optional.of(Set.copyOf(tags)))) {
            tags.forEach(patch.putArray("routes")::add);
        }
        return patch;
    }

    private static Set<String> tags(ShopUser user) {
        return user.routes().stream().map(Resource::name).collect(Collectors.toSet());
    }

    private static void addStatus(ObjectNode patch, UserStatus.State state, ShopFields request) {
        patch.put("enabled", state != UserStatus.State.DISABLED);
        if (state == UserStatus.State.ON_HOLD) {
            long seconds = request.number("on_hold_expire_duration").orElse(0L);
            FieldChecks.require(seconds > 0, "on_hold_expire_duration", "is required for a user on hold.");
            patch.putNull("expiresAt").put("holdSeconds", seconds);
            request.time("on_hold_timeout").ifPresent(at -> patch.put("holdUntil", at.toString()));
        }
    }

    /** Marzban writes UTC without an offset. */
    private static @Nullable String time(Optional<Instant> at) {
        return at.map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", ""))
                .orElse(null);
    }
}
