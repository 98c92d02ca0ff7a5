package dev.covey.master.vpn;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.UserLinks;
import dev.covey.master.vpn.subscription.qr.QrSvg;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** REST endpoints for VPN users, their links and QR codes. */
public final class UserEndpoints {

    private static final String TAG = "users";
    private static final String ALL = SELF + "/users";
    private static final String ONE = ALL + "/{user}";
    private static final QueryParameter QR_OF =
            QueryParameter.text("of", "What the code holds: 'subscription', the default, or 'link'.");
    private static final QueryParameter REVISION = QueryParameter.number(
            "revision", "The user's revision. It is ignored, but makes a browser load the image again.");

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final StoreSealer seals;
    private final SubscriptionService subscriptions;

    /** Creates the endpoints. */
    public UserEndpoints(
            CommandExecutor executor, ListHandler lists, StoreSealer seals, SubscriptionService subscriptions) {
        this.executor = executor;
        this.lists = lists;
        this.seals = seals;
        this.subscriptions = subscriptions;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.live(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists users, by name.", UserView.class),
                        call -> lists.of(call, Kind.USER)),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(TAG, "Creates a user.", UserSettingsRequest.class, UserView.class),
                        this::create),
                ApiEndpoint.live(
                        ONE, AccessLevel.VIEWER, EndpointDoc.reads(TAG, "Returns a user.", UserView.class), this::get),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(TAG, "Updates a user.", UserSettingsRequest.class, UserView.class)
                                .conditional(),
                        this::change),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Deletes a user and closes their connections.")
                                .conditional(),
                        call -> executor.finish(call, new DeleteUser(call.variable("user"), call.ifMatch()))),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":reset",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(TAG, "Resets a user's traffic usage to 0.", UserView.class),
                        call -> executor.change(call, new ResetUsage(call.variable("user")))),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":revoke",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                TAG, "Revokes a user's link and credential and issues new ones.", UserView.class),
                        call -> executor.change(call, new RevokeUser(call.variable("user"), seals))),
                ApiEndpoint.live(
                        ONE + "/link",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(TAG, "Returns a user's links. Treat them as secrets.", UserLinks.class),
                        this::link),
                ApiEndpoint.live(
                        ONE + "/qr",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                        TAG,
                                        "Returns a user's link as a QR code. Treat it as a secret.",
                                        "image/svg+xml")
                                .with(QR_OF, REVISION),
                        this::qr));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(Type.USER, call.variable("user")));
    }

    private ApiResponse create(ApiCall call) {
        UserInput input = input(call);
        return executor.create(call, new CreateUser(input, seals));
    }

    private ApiResponse change(ApiCall call) {
        UserInput input = input(call);
        return executor.change(call, new ChangeUser(call.variable("user"), call.ifMatch(), input));
    }

    private ApiResponse link(ApiCall call) {
        ReadResult result = executor.reading(call);
        return result.mark(ApiResponse.json(links(call, result)));
    }

    private UserLinks links(ApiCall call, ReadResult result) {
        return subscriptions.links(result.resources().find(Type.USER, call.variable("user")));
    }

    private ApiResponse qr(ApiCall call) {
        ReadResult result = executor.reading(call);
        UserLinks links = links(call, result);
        String of = QR_OF.of(call).orElse("subscription");
        String text = switch (of) {
            case "subscription" -> links.subscriptionUrl();
            case "link" ->
                links.links().stream().findFirst().map(UserLinks.Link::link).orElseThrow(UserEndpoints::noLink);
            default -> throw HttpErrors.malformed("unknown_qr", "'of' must be subscription or link.");
        };
        String svg = QrSvg.of(text).orElseThrow(UserEndpoints::noLink);
        return result.mark(ApiResponse.of(200, "image/svg+xml", Json.utf8(svg)));
    }

    private static RuntimeException noLink() {
        return CommandPreconditions.conflict(
                "no_link",
                "This user has no route with a healthy inbound. Add one, or check the inbounds.");
    }

    /**
     * The request to create or update a user.
     *
     * @param name Its name: up to 128 printable characters.
     * @param enabled False disconnects the user and keeps the account.
     * @param dataLimitBytes 0 for no limit.
     * @param expiresAt null for never.
     * @param routes Names or ids of the routes that the user may use; empty for all.
     * @param note Up to 1,000 characters, for administrators.
     * @param labels Labels to set; null removes one.
     */
    record UserSettingsRequest(
            Optional<String> name,
            Optional<Boolean> enabled,
            Optional<Long> dataLimitBytes,
            Optional<Instant> expiresAt,
            Optional<List<String>> routes,
            Optional<String> note,
            Map<String, Optional<String>> labels) {}

    private static UserInput input(ApiCall call) {
        var body = call.body(UserSettingsRequest.class);
        boolean neverExpires = call.request().json().path("expiresAt").isNull();
        return new UserInput(
                body.name(),
                body.enabled(),
                body.dataLimitBytes(),
                body.expiresAt(),
                neverExpires,
                body.routes(),
                body.note(),
                new LabelPatch(body.labels()));
    }
}
