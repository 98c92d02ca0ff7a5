package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ApiRouter;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.master.vpn.users.UserKind.UserView;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The part of the API of Marzban 0.8 that shops use. */
record MarzbanApi(ShopCalls calls) implements PanelApi {
    private static final String ADMIN = "/api/admin";
    private static final String ONE = "/api/user/{user}";
    private static final Map<String, Comparator<UserView>> ORDERS = Map.of(
            "username", Comparator.comparing(user -> user.header().name()),
            "created_at", Comparator.comparingLong(UserView::number),
            "used_traffic", Comparator.comparingLong(user -> Math.max(0, user.usedBytes() - user.topUpBytes())),
            "data_limit", Comparator.comparingLong(user -> user.settings().dataLimitBytes()),
            "expire", Comparator.comparing(user -> user.settings().expiresAt().orElse(Instant.MIN)));

    @Override
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ShopCalls.reads(
                        ADMIN,
                        call -> Map.of(
                                "username",
                                call.caller().actor().name(),
                                "is_sudo",
                                !call.caller().actor().isReseller())),
                ShopCalls.reads("/api/system", this::system),
                ShopCalls.reads("/api/inbounds", this::inbounds),
                ShopCalls.reads("/api/users", this::list),
                ShopCalls.creates(
                        "/api/user",
                        200,
                        call -> shown(calls.create(
                                call,
                                MarzbanUser.settings(ShopFields.of(call), Optional.empty())
                                        .put("name", ShopFields.of(call).required("username"))))),
                ShopCalls.reads(ONE, call -> shown(calls.find(call, call.variable("user")))),
                ShopCalls.writes(RequestMethod.PUT, ONE, this::update),
                ShopCalls.writes(RequestMethod.DELETE, ONE, call -> {
                    calls.delete(call, call.variable("user"));
                    return Map.of("detail", "User successfully deleted");
                }),
                action("/reset", "reset"),
                action("/revoke_sub", "revoke"),
                ShopCalls.reads(ONE + "/sub_update", this::fetches));
    }

    /** A shop logs in with an API token as its password, and gets that token back. */
    @Override
    public ApiResponse answer(ApiRequest request, ApiRouter router) {
        if (request.method() != RequestMethod.POST || !request.target().path().equals(ADMIN + "/token")) {
            return router.apply(request);
        }
        // A token needs no percent-encoding.
        String token = Stream.of(new String(request.body(), StandardCharsets.UTF_8).split("&"))
                .filter(field -> field.startsWith("password="))
                .map(field -> field.substring(field.indexOf('=') + 1))
                .findFirst()
                .orElse("");
        ApiResponse check = router.apply(request.redirected(
                RequestMethod.GET,
                RequestTarget.parse(ADMIN, ""),
                name -> Optional.of("Bearer " + token).filter(_ -> name.equals("Authorization"))));
        return check.status() == 200 ? ApiResponse.json(Map.of("access_token", token, "token_type", "bearer")) : check;
    }

    @Override
    public ApiResponse refuse(ShopRefusal why) {
        String detail = switch (why.status()) {
            case 401 -> "Incorrect username or password. The password must be one of Covey's API tokens.";
            case 404 -> "User not found";
            default -> why.isTakenName() ? "User already exists" : why.detail();
        };
        return ApiResponse.json(why.status(), Map.of("detail", detail));
    }

    private ObjectNode shown(ShopUser user) {
        return MarzbanUser.of(user, calls.handOut(user));
    }

    private ObjectNode update(ApiCall call) {
        ShopFields request = ShopFields.of(call);
        return shown(
                calls.update(call, call.variable("user"), user -> MarzbanUser.settings(request, Optional.of(user))));
    }

    private ApiEndpoint action(String path, String verb) {
        return ShopCalls.writes(
                RequestMethod.POST,
                ONE + path,
                call -> shown(calls.act(call, call.variable("user"), verb, Json.object())));
    }

    private Object fetches(ApiCall call) {
        var updates = calls.find(call, call.variable("user")).lastFetch().stream()
                .map(last -> Map.of(
                        "created_at",
                        last.at().toString(),
                        "user_agent",
                        last.app().orElse("")))
                .toList();
        return Map.of("updates", updates, "count", updates.size());
    }

    private Object list(ApiCall call) {
        Map<String, String> query = ShopCalls.query(call, "offset", "limit", "username", "search", "status", "sort");
        String search = query.getOrDefault("search", "").toLowerCase(Locale.ROOT);
        String sort = query.getOrDefault("sort", "created_at");
        Comparator<UserView> order = Optional.ofNullable(ORDERS.get(sort.replaceFirst("^-", "")))
                .orElseThrow(() -> HttpErrors.unknownName("field", sort, ORDERS.keySet()))
                .thenComparingLong(UserView::number);
        List<UserView> found = calls.all(call)
                .filter(user ->
                        !query.containsKey("username") || user.header().name().equals(query.get("username")))
                .filter(user -> !query.containsKey("status")
                        || MarzbanUser.status(user.status().state()).equals(query.get("status")))
                .filter(user -> search.isEmpty()
                        || (user.header().name() + "\n" + user.settings().note())
                                .toLowerCase(Locale.ROOT)
                                .contains(search))
                .sorted(sort.startsWith("-") ? order.reversed() : order)
                .toList();
        List<ObjectNode> page = calls.usersOf(found.stream()
                        .skip(ShopCalls.number(query, "offset", 0))
                        .limit(ShopCalls.number(query, "limit", Long.MAX_VALUE)))
                .map(user -> MarzbanUser.of(user, calls.links(user)))
                .toList();
        return Map.of("users", page, "total", found.size());
    }

    private Object inbounds(ApiCall call) {
        return Map.of(
                MarzbanUser.PROTOCOL,
                calls.resources(call).stream(VpnKinds.ROUTE)
                        .map(route -> Map.of(
                                "tag",
                                route.name(),
                                "protocol",
                                MarzbanUser.PROTOCOL,
                                "network",
                                "",
                                "tls",
                                "",
                                "port",
                                0))
                        .toList());
    }

    /** A shop's token does not see the servers, so their figures are 0. */
    private Object system(ApiCall call) {
        ShopTotals totals = ShopTotals.of(calls, call);
        ObjectNode json = Json.object()
                .put("version", "0.8.4")
                .put("total_user", totals.users())
                .put("online_users", totals.online())
                .put("incoming_bandwidth", totals.traffic().up())
                .put("outgoing_bandwidth", totals.traffic().down());
        Stream.of(UserStatus.State.values())
                .forEach(state -> json.put("users_" + MarzbanUser.status(state), totals.count(state)));
        Stream.of(
                        "mem_total",
                        "mem_used",
                        "cpu_cores",
                        "cpu_usage",
                        "incoming_bandwidth_speed",
                        "outgoing_bandwidth_speed")
                .forEach(field -> json.put(field, 0));
        return json;
    }
}
