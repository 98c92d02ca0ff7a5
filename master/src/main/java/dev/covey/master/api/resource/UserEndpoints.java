package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.UserView;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Labels;
import dev.covey.master.command.Seals;
import dev.covey.master.command.vpn.ChangeUser;
import dev.covey.master.command.vpn.CreateUser;
import dev.covey.master.command.vpn.DeleteUser;
import dev.covey.master.command.vpn.ResetUsage;
import dev.covey.master.command.vpn.RevokeUser;
import dev.covey.master.command.vpn.UserInput;
import dev.covey.master.subscription.Subscriptions;
import dev.covey.master.subscription.UserLinks;
import dev.covey.master.subscription.qr.QrSvg;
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

    private final Desk desk;
    private final Lists lists;
    private final Seals seals;
    private final Subscriptions subscriptions;

    /** Creates the endpoints. */
    public UserEndpoints(Desk desk, Lists lists, Seals seals, Subscriptions subscriptions) {
        this.desk = desk;
        this.lists = lists;
        this.seals = seals;
        this.subscriptions = subscriptions;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists users, by name.", UserView.class),
                        call -> lists.of(call, Kind.USER)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG, "Creates a user.", UserSettingsRequest.class, UserView.class),
                        this::create),
                Endpoint.live(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns a user.", UserView.class),
                        this::get),
                Endpoint.writes(
                        Method.PATCH,
                        ONE,
                        Access.ADMIN,
                        Doc.takes(
                                TAG, "Updates a user.", UserSettingsRequest.class, UserView.class),
                        this::change),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Deletes a user and closes their connections."),
                        call ->
                                desk.finish(
                                        call,
                                        new DeleteUser(call.variable("user"), call.ifMatch()))),
                Endpoint.writes(
                        Method.POST,
                        ONE + ":reset",
                        Access.ADMIN,
                        Doc.reads(TAG, "Resets a user's traffic usage to 0.", UserView.class),
                        call -> desk.change(call, new ResetUsage(call.variable("user")))),
                Endpoint.writes(
                        Method.POST,
                        ONE + ":revoke",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Revokes a user's link and credential and issues new ones.",
                                UserView.class),
                        call -> desk.change(call, new RevokeUser(call.variable("user"), seals))),
                Endpoint.live(
                        ONE + "/link",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Returns a user's links. Treat them as secrets.",
                                UserLinks.class),
                        this::link),
                Endpoint.live(
                        ONE + "/qr",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Returns a user's link as a QR code. Treat it as a secret.",
                                "image/svg+xml"),
                        this::qr));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().find(Type.USER, call.variable("user")));
    }

    private Response create(Call call) {
        UserInput input = input(call);
        return desk.make(call, new CreateUser(input, seals));
    }

    private Response change(Call call) {
        UserInput input = input(call);
        return desk.change(call, new ChangeUser(call.variable("user"), call.ifMatch(), input));
    }

    private Response link(Call call) {
        Reading reading = desk.reading(call);
        return reading.mark(Response.json(links(call, reading)));
    }

    private UserLinks links(Call call, Reading reading) {
        return subscriptions.links(reading.resources().find(Type.USER, call.variable("user")));
    }

    private Response qr(Call call) {
        Reading reading = desk.reading(call);
        UserLinks links = links(call, reading);
        String of = call.request().target().parameter("of").orElse("subscription");
        String text =
                switch (of) {
                    case "subscription" -> links.subscriptionUrl();
                    case "link" ->
                            links.links().stream()
                                    .findFirst()
                                    .map(UserLinks.Link::link)
                                    .orElseThrow(UserEndpoints::noLink);
                    default ->
                            throw Refusals.malformed(
                                    "unknown_qr", "Expected 'of' to be subscription or link.");
                };
        String svg = QrSvg.of(text).orElseThrow(UserEndpoints::noLink);
        return reading.mark(Response.of(200, "image/svg+xml", Json.utf8(svg)));
    }

    private static RuntimeException noLink() {
        return Expect.conflict(
                "no_link",
                "Expected a route with a healthy inbound, but this user has none. Add one, or check"
                        + " the inbounds.");
    }

    /** The request to create or update a user. */
    record UserSettingsRequest(
            Optional<String> name,
            Optional<Boolean> enabled,
            Optional<Long> dataLimitBytes,
            Optional<Instant> expiresAt,
            Optional<List<String>> routes,
            Optional<String> note,
            Map<String, Optional<String>> labels) {}

    private static UserInput input(Call call) {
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
                new Labels(body.labels()));
    }
}
