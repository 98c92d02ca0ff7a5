package dev.covey.master.api.resource;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.api.auth.Caller;
import dev.covey.master.api.auth.Cookies;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.command.Expect;
import dev.covey.master.command.access.CloseSession;
import dev.covey.master.command.access.OpenSession;
import dev.covey.master.command.access.SetPassword;
import dev.covey.model.AdminSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.AccessRole;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.token.BearerTokens;
import java.util.List;
import java.util.Optional;

/** REST endpoints for logging in, logging out and changing the caller's password. */
public final class SessionEndpoints {

    private static final String TAG = "session";
    private static final String PATH = "/v1/session";

    private final Desk desk;
    private final Logins logins;
    private final BearerTokens tokens;

    /** Creates the endpoints. */
    public SessionEndpoints(Desk desk, Logins logins, BearerTokens tokens) {
        this.desk = desk;
        this.logins = logins;
        this.tokens = tokens;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.POST,
                        PATH,
                        Access.PUBLIC,
                        Doc.makes(
                                TAG,
                                "Logs in with name and password.",
                                CreateSessionRequest.class,
                                SessionView.class),
                        this::login),
                Endpoint.reads(
                        PATH,
                        Access.OWN,
                        Doc.reads(TAG, "Returns the current session.", SessionView.class),
                        this::get),
                Endpoint.writes(
                        Method.DELETE, PATH, Access.OWN, Doc.does(TAG, "Logs out."), this::logout),
                Endpoint.writes(
                        Method.POST,
                        PATH + ":password",
                        Access.OWN,
                        Doc.takes(
                                TAG,
                                "Changes the caller's password.",
                                ChangePasswordRequest.class,
                                SessionView.class),
                        this::password));
    }

    private Response login(Call call) {
        var body = call.body(CreateSessionRequest.class);
        String name = body.name();
        String password = body.password();
        Resource<AdminSpec, NoStatus> admin = logins.check(call.request(), name, password);
        String cookie = tokens.session();
        var done =
                desk.done(
                        call,
                        logins.actor(admin),
                        new OpenSession(
                                admin, Cookies.sessionId(cookie), Cookies.csrfHash(cookie)));
        if (done.repeated()) {
            throw Expect.conflict(
                    "already_done",
                    "Expected a new request id, but this one was already used to log in.");
        }
        logins.loggedIn(admin.name());
        return Desk.written(Response.json(201, shape(admin, cookie)), call, done)
                .with("Set-Cookie", Cookies.set(cookie, OpenSession.LIFE));
    }

    private Response get(Call call) {
        Optional<Resource<AdminSpec, NoStatus>> admin = admin(call);
        if (admin.isPresent()) {
            return Response.json(shape(admin.get(), Cookies.value(call.request()).orElseThrow()));
        }
        Caller caller = call.caller();
        return Response.json(
                new SessionView(caller.actor().name(), caller.actor().permission(), "", false));
    }

    private Response logout(Call call) {
        String cookie = Cookies.value(call.request()).orElse("");
        Response response =
                cookie.isEmpty()
                        ? Response.empty()
                        : desk.finish(call, new CloseSession(Cookies.sessionId(cookie)));
        return response.with("Set-Cookie", Cookies.clear());
    }

    private Response password(Call call) {
        Resource<AdminSpec, NoStatus> admin =
                admin(call)
                        .orElseThrow(
                                () ->
                                        Expect.conflict(
                                                "no_session",
                                                "Expected a session, but tokens have no password."
                                                        + " Reset an administrator's with"
                                                        + " /v1/admins/{name}:reset."));
        var body = call.body(ChangePasswordRequest.class);
        String old = body.old();
        String chosen = body.newPassword();
        logins.check(call.request(), admin.name(), old);
        String cookie = Cookies.value(call.request()).orElseThrow();
        String hash = logins.hash(chosen);
        var done =
                desk.done(
                        call,
                        new SetPassword(
                                admin.id(), hash, false, Optional.of(Cookies.sessionId(cookie))));
        Resource<AdminSpec, NoStatus> now = desk.reader().local().require(Type.ADMIN, admin.id());
        return Desk.written(Response.json(shape(now, cookie)), call, done);
    }

    /** Returns the owner of the session cookie, which forwarded requests carry too. */
    private Optional<Resource<AdminSpec, NoStatus>> admin(Call call) {
        var resources = desk.reader().local();
        return Cookies.value(call.request())
                .flatMap(cookie -> resources.get(Type.SESSION, Cookies.sessionId(cookie)))
                .flatMap(session -> resources.get(Type.ADMIN, session.spec().admin()));
    }

    private static SessionView shape(Resource<AdminSpec, NoStatus> admin, String cookie) {
        return new SessionView(
                admin.name(),
                admin.spec().role(),
                Cookies.csrf(cookie),
                admin.spec().mustChangePassword());
    }

    /** The request to create one session. */
    record CreateSessionRequest(String name, String password) {}

    /** The request to change the password. */
    record ChangePasswordRequest(String old, @JsonProperty("new") String newPassword) {}

    /** The caller's identity and CSRF token. */
    record SessionView(String admin, AccessRole role, String csrf, boolean mustChangePassword) {

        @Override
        public String toString() {
            return "SessionView[redacted]";
        }
    }
}
