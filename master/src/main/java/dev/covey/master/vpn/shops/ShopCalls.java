package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListFilter;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.vpn.addresses.FetchRecorder;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.UserLinks;
import dev.covey.master.vpn.users.UserKind.UserView;
import dev.covey.master.vpn.users.UserLists;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes users for the caller of a panel's API, as Covey's own endpoints do. Thread-safe. */
public record ShopCalls(
        CommandExecutor executor,
        ResourceKind<UserSpec, UserStatus> users,
        UserLists lists,
        SubscriptionService subscriptions,
        FetchRecorder fetches) {
    /** Every answer about a user has the subscription URL, so it needs the role that sees those. */
    private static final AccessLevel LEVEL = AccessLevel.SUPPORT;

    private static final EndpointDoc DOC = EndpointDoc.reads("users", "For shops.", "application/json")
            .forResellers()
            .withoutPlan();

    static ApiEndpoint reads(String path, Function<ApiCall, Object> answer) {
        return ApiEndpoint.live(path, LEVEL, DOC, call -> ApiResponse.json(answer.apply(call)));
    }

    static ApiEndpoint queries(String path, Function<ApiCall, Object> answer) {
        return ApiEndpoint.queries(path, LEVEL, DOC, call -> ApiResponse.json(answer.apply(call)));
    }

    static ApiEndpoint writes(RequestMethod method, String path, Function<ApiCall, Object> answer) {
        return ApiEndpoint.writes(method, path, LEVEL, DOC, call -> ApiResponse.json(answer.apply(call)));
    }

    static ApiEndpoint creates(String path, int status, Function<ApiCall, Object> answer) {
        return ApiEndpoint.writes(
                RequestMethod.POST, path, LEVEL, DOC.creating(), call -> ApiResponse.json(status, answer.apply(call)));
    }

    /** Returns a call's query. A filter that is ignored would give the shop the wrong users, so others are refused. */
    static Map<String, String> query(ApiCall call, String... known) {
        Map<String, String> query = new HashMap<>(call.request().target().query());
        query.values().removeIf(String::isEmpty);
        query.keySet().stream()
                .filter(name -> !List.of(known).contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw HttpErrors.unknownName("parameter", name, List.of(known));
                });
        return query;
    }

    static long number(Map<String, String> query, String name, long otherwise) {
        String text = query.get(name);
        if (text == null) {
            return otherwise;
        }
        FieldChecks.require(text.matches("[0-9]{1,18}"), name, "must be a whole number.");
        return Long.parseLong(text);
    }

    static ProblemException noSuchUser() {
        return new ProblemException(new Problem.NotFound(VpnKinds.USER, "…"));
    }

    Resources resources(ApiCall call) {
        return executor.reading(call).resources();
    }

    /** Returns the views of the users whom the caller sees, by name. */
    Stream<UserView> all(ApiCall call) {
        return lists.all(resources(call), call.caller().actor(), ListFilter.NONE);
    }

    /** Returns the users of some views, unless they were deleted since. */
    Stream<ShopUser> usersOf(Stream<UserView> views) {
        Resources resources = executor.reader().local();
        Instant now = executor.live().time().instant();
        return views.flatMap(view ->
                        resources.getIfReadable(VpnKinds.USER, view.header().id()).stream())
                .map(user -> new ShopUser(user, resources, now));
    }

    ShopUser find(ApiCall call, String idOrName) {
        return find(call, resources(call), idOrName);
    }

    private ShopUser find(ApiCall call, Resources resources, String idOrName) {
        return new ShopUser(
                call.caller().actor().find(resources, VpnKinds.USER, idOrName),
                resources,
                executor.live().time().instant());
    }

    ShopUser holderOf(ApiCall call, String token) {
        return subscriptions
                .holderOf(resources(call), token)
                .filter(call.caller().actor()::sees)
                .map(user -> find(call, user.id()))
                .orElseThrow(ShopCalls::noSuchUser);
    }

    /** Returns a user's links without recording that they were handed out, as for a list. */
    UserLinks links(ShopUser user) {
        return subscriptions.links(user.resource());
    }

    UserLinks handOut(ShopUser user) {
        UserLinks links = links(user);
        fetches.handedOut(user.resource().id(), links.subscriptionUrl());
        return links;
    }

    ShopUser create(ApiCall call, ObjectNode settings) {
        return run(call, users.command("create", WriteRequest.of("", settings)));
    }

    /** Changes a user by a patch that may depend on what they have at that moment. */
    ShopUser update(ApiCall call, String idOrName, Function<ShopUser, ObjectNode> patch) {
        return run(
                call,
                new KindCommand(
                        VpnKinds.USER,
                        "update",
                        context -> users.command(
                                        "update",
                                        WriteRequest.of(
                                                idOrName, patch.apply(find(call, context.resources(), idOrName))))
                                .plan(context)));
    }

    ShopUser act(ApiCall call, String idOrName, String verb, ObjectNode body) {
        users.prepare(verb, call);
        return run(call, users.command(verb, WriteRequest.of(idOrName, body)));
    }

    void delete(ApiCall call, String idOrName) {
        var _ = executor.execute(call, users.command("delete", WriteRequest.of(idOrName, Json.object())));
    }

    ShopUser run(ApiCall call, Command command) {
        String id = executor.execute(call, command)
                .subject()
                .orElseThrow(ShopCalls::noSuchUser)
                .id();
        return find(call, executor.reader().local(), id);
    }
}
