package dev.covey.master.vpn.shops;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates a user to Remnawave's form and back. Each route appears as an internal squad. */
final class RemnawaveUser {
    /** Shops keep the ids of the panel that the users came from. None of those may name somebody else here. */
    private static final long FIRST_ID = 1_000_000_000;

    /** Remnawave has no user without a date. */
    private static final Instant NEVER = Instant.parse("2099-01-01T00:00:00Z");

    /** The fields that are kept as labels. */
    static final List<String> LABELS = List.of("tag", "email");

    private static final String SQUADS = "activeInternalSquads";

    private RemnawaveUser() {}

    static long id(ShopUser user) {
        return id(user.spec().number());
    }

    static long id(long number) {
        return FIRST_ID + number;
    }

    static String status(UserStatus.State state) {
        return state.allowsAccess() ? "ACTIVE" : state.name();
    }

    static ObjectNode of(ShopUser user, String subscriptionUrl) {
        UserSettings settings = user.settings();
        ResourceMeta meta = user.resource().meta();
        ObjectNode json = Json.object()
                .put("id", id(user))
                .put("uuid", meta.id())
                .put("username", meta.name())
                .put("shortUuid", subscriptionUrl.substring(subscriptionUrl.lastIndexOf('/') + 1))
                .put("subscriptionUrl", subscriptionUrl)
                .put("status", status(user.state()))
                .put("trafficLimitBytes", settings.dataLimitBytes())
                .put(ResetNames.REMNAWAVE.field(), ResetNames.REMNAWAVE.of(user))
                .put(
                        "expireAt",
                        time(settings.expiresAt()
                                .or(() -> settings.holdSeconds().map(user.now()::plusSeconds))
                                .orElse(NEVER)))
                .put("telegramId", settings.telegramId().orElse(null))
                .put("description", settings.note().isEmpty() ? null : settings.note())
                .put("hwidDeviceLimit", settings.deviceLimit().orElse(0))
                .put("vlessUuid", meta.id())
                .put("trojanPassword", "")
                .put("ssPassword", "")
                .put("lastTriggeredThreshold", 0)
                .put("createdAt", time(meta.createdAt()))
                .put("updatedAt", time(meta.createdAt()))
                .putNull("externalSquadUuid")
                .putNull("subRevokedAt")
                .putNull("lastTrafficResetAt");
        LABELS.forEach(label -> json.put(label, meta.labels().get(label)));
        ArrayNode squads = json.putArray(SQUADS);
        user.routes()
                .forEach(route -> squads.addObject().put("uuid", route.id()).put("name", route.name()));
        Optional<UsageCounter.LastTraffic> last = user.counter().last();
        json.putObject("userTraffic")
                .put("usedTrafficBytes", user.usedBytes())
                .put("lifetimeUsedTrafficBytes", user.lifetimeBytes())
                .put("onlineAt", last.map(traffic -> time(traffic.at())).orElse(null))
                .put(
                        "lastConnectedNodeUuid",
                        last.map(UsageCounter.LastTraffic::node).orElse(null))
                .putNull("firstConnectedAt");
        return json;
    }

    /** Returns the settings in a request. */
    static ObjectNode settings(ShopFields request, Optional<ShopUser> user) {
        request.refuse("externalSquadUuid");
        ObjectNode patch = Json.object();
        request.state().ifPresent(state -> patch.put("enabled", state != UserStatus.State.DISABLED));
        request.number("trafficLimitBytes").ifPresent(bytes -> patch.put("dataLimitBytes", bytes));
        ResetNames.REMNAWAVE.addTo(patch, request.text(ResetNames.REMNAWAVE.field()), user);
        request.time("expireAt").ifPresent(at -> patch.put("expiresAt", at.isBefore(NEVER) ? at.toString() : null));
        if (request.has("description")) {
            patch.put("note", request.text("description").orElse(""));
        }
        Map.of("telegramId", "telegramId", "hwidDeviceLimit", "deviceLimit").forEach((field, setting) -> {
            if (request.has(field)) {
                patch.put(setting, request.number(field).orElse(null));
            }
        });
        LABELS.stream()
                .filter(label -> user.isPresent()
                        ? request.has(label)
                        : request.text(label).isPresent())
                .forEach(label -> patch.withObjectProperty("labels")
                        .put(label, request.text(label).orElse(null)));
        request.value(SQUADS).ifPresent(squads -> addRoutes(patch, squads, user));
        return patch;
    }

    /** No squads mean no access, while no routes would mean all. */
    private static void addRoutes(ObjectNode patch, JsonNode squads, Optional<ShopUser> user) {
        Set<String> ids =
                squads.valueStream().map(id -> id.asString("")).collect(Collectors.toCollection(TreeSet::new));
        if (!user.map(old -> old.routes().stream().map(Resource::id).collect(Collectors.toSet()))
                .equals(Optional.of(ids))) {
            FieldChecks.require(!ids.isEmpty(), SQUADS, "needs at least one squad. Disable a user who may use none.");
            ids.forEach(patch.putArray("routes")::add);
        }
    }

    static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.MILLIS).toString();
    }
}
