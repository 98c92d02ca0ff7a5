package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.vpn.devices.DeviceEndpoints;
import dev.covey.master.vpn.devices.UserDevices;
import dev.covey.master.vpn.users.UserKind.UserView;
import dev.covey.model.FieldChecks;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The part of the API of Remnawave 3 that shops use. As in version 2, a UUID names a user too. */
record RemnawaveApi(ShopCalls calls) implements PanelApi {
    private static final String USERS = "/api/users";
    private static final String ONE = USERS + "/{user}";
    private static final String DEVICES = "/api/hwid/devices";
    private static final int MAX_PAGE = 1000;

    @Override
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ShopCalls.creates(USERS, 201, this::create),
                ShopCalls.writes(RequestMethod.PATCH, USERS, this::update),
                reads(USERS, this::page),
                reads(USERS + "/stream", this::stream),
                ShopCalls.reads(ONE, call -> shown(inPath(call))),
                ShopCalls.reads(USERS + "/by-id/{user}", call -> shown(inPath(call))),
                ShopCalls.reads(USERS + "/by-username/{name}", call -> shown(calls.find(call, call.variable("name")))),
                ShopCalls.reads(
                        USERS + "/by-short-uuid/{token}", call -> shown(calls.holderOf(call, call.variable("token")))),
                reads(
                        USERS + "/by-telegram-id/{id}",
                        call -> listed(matching(call, Map.of("telegramId", call.variable("id"))))),
                ShopCalls.queries(USERS + "/resolve", call -> shown(inBody(call))),
                ShopCalls.writes(RequestMethod.DELETE, ONE, call -> {
                    calls.delete(call, inPath(call).resource().id());
                    return response(Map.of("isDeleted", true));
                }),
                action(
                        "enable",
                        (call, id) -> calls.update(call, id, _ -> Json.object().put("enabled", true))),
                action(
                        "disable",
                        (call, id) -> calls.update(call, id, _ -> Json.object().put("enabled", false))),
                action("reset-traffic", (call, id) -> calls.act(call, id, "reset", Json.object())),
                action(
                        "revoke",
                        (call, id) -> calls.act(
                                call,
                                id,
                                call.request()
                                                .json()
                                                .path("revokeOnlyPasswords")
                                                .asBoolean(false)
                                        ? "rotate"
                                        : "revoke",
                                Json.object())),
                action("extend", this::extend),
                ShopCalls.reads(DEVICES + "/{user}", call -> devices(inPath(call))),
                ShopCalls.writes(
                        RequestMethod.POST,
                        DEVICES + "/delete",
                        call -> devices(calls.run(
                                call,
                                DeviceEndpoints.forget(
                                        inBody(call).resource().id(),
                                        ShopFields.of(call).required("hwid"))))),
                ShopCalls.writes(
                        RequestMethod.POST,
                        DEVICES + "/delete-all",
                        call -> devices(
                                calls.act(call, inBody(call).resource().id(), "forget-devices", Json.object()))),
                reads("/api/internal-squads", this::squads),
                reads("/api/system/stats", this::statistics),
                reads("/api/system/health", _ -> Map.of("runtimeMetrics", List.of())));
    }

    @Override
    public ApiResponse refuse(ShopRefusal why) {
        ObjectNode json = Json.object().put("message", why.detail()).put("errorCode", why.code());
        if (why.isTakenName()) {
            return ApiResponse.json(400, json.put("errorCode", "A019"));
        }
        return ApiResponse.json(
                why.status(),
                why.status() == 404 ? json.put("message", "User not found").put("errorCode", "A025") : json);
    }

    private static ApiEndpoint reads(String path, Function<ApiCall, Object> answer) {
        return ShopCalls.reads(path, answer.andThen(RemnawaveApi::response));
    }

    private static Object response(Object content) {
        return Map.of("response", content);
    }

    private ApiEndpoint action(String name, BiFunction<ApiCall, String, ShopUser> write) {
        return ShopCalls.writes(
                RequestMethod.POST,
                ONE + "/actions/" + name,
                call -> shown(write.apply(call, inPath(call).resource().id())));
    }

    private Object shown(ShopUser user) {
        return response(RemnawaveUser.of(user, calls.handOut(user).subscriptionUrl()));
    }

    private List<ObjectNode> listed(Stream<UserView> users) {
        return calls.usersOf(users)
                .map(user -> RemnawaveUser.of(user, calls.links(user).subscriptionUrl()))
                .toList();
    }

    /** Other words in this place are calls that Covey does not serve, such as {@code /api/users/tags}. */
    private ShopUser inPath(ApiCall call) {
        if (!call.variable("user").matches("[0-9a-f-]+")) {
            throw HttpErrors.noSuchPath();
        }
        return withId(call, call.variable("user"));
    }

    private ShopUser withId(ApiCall call, String id) {
        if (!id.matches("[0-9]{1,18}")) {
            return calls.find(call, id);
        }
        long number = Long.parseLong(id);
        return calls.usersOf(calls.all(call).filter(user -> RemnawaveUser.id(user.number()) == number))
                .findAny()
                .orElseThrow(ShopCalls::noSuchUser);
    }

    private ShopUser inBody(ApiCall call) {
        ShopFields request = ShopFields.of(call);
        return Stream.of("id", "userId", "uuid", "userUuid")
                .flatMap(field -> request.text(field).stream())
                .findFirst()
                .map(id -> withId(call, id))
                .or(() -> request.text("shortUuid").map(token -> calls.holderOf(call, token)))
                .orElseGet(() -> calls.find(call, request.required("username")));
    }

    private Object create(ApiCall call) {
        ShopFields request = ShopFields.of(call);
        FieldChecks.require(request.time("expireAt").isPresent(), "expireAt", "is required.");
        return shown(calls.create(
                call, RemnawaveUser.settings(request, Optional.empty()).put("name", request.required("username"))));
    }

    private Object update(ApiCall call) {
        ShopFields request = ShopFields.of(call);
        return shown(calls.update(
                call, inBody(call).resource().id(), user -> RemnawaveUser.settings(request, Optional.of(user))));
    }

    private ShopUser extend(ApiCall call, String id) {
        long days = ShopFields.of(call).number("days").orElse(0L);
        FieldChecks.range("days", days, 1, 3660);
        return calls.act(
                call,
                id,
                "extend",
                Json.object().put("seconds", Duration.ofDays(days).toSeconds()));
    }

    /** Returns the users who pass the filters in a query, oldest first. */
    private Stream<UserView> matching(ApiCall call, Map<String, String> query) {
        Optional<Long> telegramId =
                Optional.of(ShopCalls.number(query, "telegramId", -1)).filter(id -> id >= 0);
        List<String> labels =
                RemnawaveUser.LABELS.stream().filter(query::containsKey).toList();
        return calls.all(call)
                .filter(user ->
                        telegramId.isEmpty() || user.settings().telegramId().equals(telegramId))
                .filter(user -> labels.stream()
                        .allMatch(label -> Objects.equals(
                                query.get(label), user.header().labels().get(label))))
                .filter(user -> !query.containsKey("status")
                        || RemnawaveUser.status(user.status().state()).equals(query.get("status")))
                .sorted(Comparator.comparingLong(UserView::number));
    }

    private static long size(Map<String, String> query, long usual) {
        long size = ShopCalls.number(query, "size", usual);
        FieldChecks.range("size", size, 1, MAX_PAGE);
        return size;
    }

    private Object page(ApiCall call) {
        Map<String, String> query = ShopCalls.query(call, "start", "size");
        List<UserView> all = matching(call, query).toList();
        return Map.of(
                "total",
                all.size(),
                "users",
                listed(all.stream().skip(ShopCalls.number(query, "start", 0)).limit(size(query, 25))));
    }

    private Object stream(ApiCall call) {
        Map<String, String> query = ShopCalls.query(call, "cursor", "size", "status", "telegramId", "email", "tag");
        long after = ShopCalls.number(query, "cursor", 0);
        long size = size(query, 250);
        List<UserView> found = matching(call, query)
                .filter(user -> RemnawaveUser.id(user.number()) > after)
                .limit(size + 1)
                .toList();
        boolean more = found.size() > size;
        ObjectNode json = Json.object()
                .put("hasMore", more)
                .put(
                        "nextCursor",
                        more
                                ? String.valueOf(RemnawaveUser.id(
                                        found.get(found.size() - 2).number()))
                                : null);
        json.putArray("users").addAll(listed(found.stream().limit(size)));
        return json;
    }

    private static Object devices(ShopUser user) {
        List<ObjectNode> devices = UserDevices.of(
                        user.resources().view(), user.resource().id())
                .devices()
                .stream()
                .map(device -> Json.object()
                        .put("hwid", device.info().id())
                        .put("userId", RemnawaveUser.id(user))
                        .put("userUuid", user.resource().id())
                        .put("platform", device.info().system())
                        .put("deviceModel", device.info().model())
                        .putNull("osVersion")
                        .putNull("userAgent")
                        .putNull("requestIp")
                        .put("createdAt", RemnawaveUser.time(device.firstSeenAt()))
                        .put("updatedAt", RemnawaveUser.time(device.lastSeenAt())))
                .toList();
        return response(Map.of("total", devices.size(), "devices", devices));
    }

    private Object squads(ApiCall call) {
        List<ObjectNode> squads = calls.resources(call).stream(VpnKinds.ROUTE)
                .map(route -> {
                    String created = RemnawaveUser.time(route.meta().createdAt());
                    ObjectNode json = Json.object()
                            .put("uuid", route.id())
                            .put("name", route.name())
                            .put("viewPosition", 0)
                            .put("createdAt", created)
                            .put("updatedAt", created);
                    json.putObject("info")
                            .put("membersCount", 0)
                            .put(
                                    "inboundsCount",
                                    route.status().map(RouteStatus::inbounds).orElse(0));
                    json.putArray("inbounds");
                    json.putArray("tags");
                    return json;
                })
                .toList();
        return Map.of("total", squads.size(), "internalSquads", squads);
    }

    /** A shop's token does not see the servers, so their figures are 0. */
    private Object statistics(ApiCall call) {
        ShopTotals totals = ShopTotals.of(calls, call);
        ObjectNode json = Json.object()
                .put("uptime", 0)
                .put("timestamp", calls.executor().live().time().millis());
        json.putObject("cpu").put("cores", 0);
        json.putObject("memory").put("total", 0).put("free", 0).put("used", 0);
        json.putObject("users")
                .put("totalUsers", totals.users())
                .putObject("statusCounts")
                .put("ACTIVE", totals.count(UserStatus.State.ACTIVE, UserStatus.State.ON_HOLD))
                .put("DISABLED", totals.count(UserStatus.State.DISABLED))
                .put("LIMITED", totals.count(UserStatus.State.LIMITED))
                .put("EXPIRED", totals.count(UserStatus.State.EXPIRED));
        json.putObject("onlineStats")
                .put("onlineNow", totals.online())
                .put("lastDay", 0)
                .put("lastWeek", 0)
                .put("neverOnline", 0);
        json.putObject("nodes")
                .put("totalOnline", 0)
                .put("totalBytesLifetime", String.valueOf(totals.traffic().weighted()));
        return json;
    }
}
