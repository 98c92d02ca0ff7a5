package dev.covey.master.cluster.administrators;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.auth.ApiCaller;
import dev.covey.master.platform.auth.RequestAuthenticator;
import dev.covey.master.platform.auth.SessionCookies;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.ResellerQuota;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** REST endpoints for logging in, logging out and changing the caller's password. */
public final class SessionEndpoints {

    private static final String TAG = "session";
    private static final String PATH = "/v1/session";

    private final CommandExecutor executor;
    private final LoginService logins;
    private final BearerTokens tokens;

    /** Creates the endpoints. */
    public SessionEndpoints(CommandExecutor executor, LoginService logins, BearerTokens tokens) {
        this.executor = executor;
        this.logins = logins;
        this.tokens = tokens;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH,
                        AccessLevel.PUBLIC,
                        EndpointDoc.creates(
                                        TAG,
                                        "Logs in with name and password.",
                                        CreateSessionRequest.class,
                                        SessionView.class)
                                .withoutPlan(),
                        this::login),
                ApiEndpoint.reads(
                        PATH,
                        AccessLevel.OWN,
                        EndpointDoc.reads(TAG, "Returns the current session.", SessionView.class),
                        this::get),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        PATH,
                        AccessLevel.OWN,
                        EndpointDoc.noContent(TAG, "Logs out.").withoutPlan(),
                        this::logout),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":password",
                        AccessLevel.OWN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Changes the caller's password.",
                                        ChangePasswordRequest.class,
                                        SessionView.class)
                                .withoutPlan(),
                        this::password));
    }

    private ApiResponse login(ApiCall call) {
        var body = call.body(CreateSessionRequest.class);
        String name = body.name();
        String password = body.password();
        Resource<AdminSpec, NoStatus> admin = logins.check(call.request(), name, password);
        Optional<AdminSpec.Totp> totp = logins.checkCode(call.request(), admin, body.code());
        ApiResponse response = open(call, admin, totp);
        logins.loggedIn(admin.name());
        return response;
    }

    /** Opens a session for an administrator who has proved who they are, and responds with its cookie. */
    ApiResponse open(ApiCall call, Resource<AdminSpec, NoStatus> admin, Optional<AdminSpec.Totp> totp) {
        String cookie = tokens.session();
        String csrf = tokens.session();
        var result = executor.execute(
                call,
                CommandActor.of(admin),
                new OpenSession(admin, totp, SessionCookies.sessionId(cookie), SessionCookies.csrfHash(csrf)));
        if (result.repeated()) {
            throw CommandPreconditions.conflict(
                    "already_done", "This request id was already used to log in. Send a new one.");
        }
        return CommandExecutor.withWriteHeaders(ApiResponse.json(201, shape(admin, csrf)), call, result)
                .with("Set-Cookie", SessionCookies.set(cookie, OpenSession.LIFE));
    }

    private ApiResponse get(ApiCall call) {
        Optional<Resource<AdminSpec, NoStatus>> admin =
                admin(call, executor.reader().local());
        if (admin.isPresent()) {
            return ApiResponse.json(shape(admin.get(), SessionCookies.csrf(call.request())));
        }
        ApiCaller caller = call.caller();
        return ApiResponse.json(new SessionView(
                caller.actor().name(),
                caller.actor().permission(),
                "",
                false,
                false,
                false,
                false,
                reseller(caller.actor())));
    }

    private ApiResponse logout(ApiCall call) {
        String cookie = SessionCookies.value(call.request()).orElse("");
        ApiResponse response = admin(call, executor.reader().local()).isEmpty()
                ? ApiResponse.empty()
                : executor.finish(call, new CloseSession(SessionCookies.sessionId(cookie)));
        return response.with("Set-Cookie", SessionCookies.clear());
    }

    private ApiResponse password(ApiCall call) {
        Resource<AdminSpec, NoStatus> admin = admin(call, executor.reader().local())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_session",
                        "A token has no password to change. Reset an administrator's with"
                                + " /v1/admins/{name}:reset."));
        var body = call.body(ChangePasswordRequest.class);
        String old = body.old();
        String chosen = body.newPassword();
        logins.check(call.request(), admin.name(), old);
        FieldChecks.require(!chosen.equals(old), "new", "must differ from the present password.");
        String cookie = SessionCookies.value(call.request()).orElseThrow();
        String hash = logins.hash(chosen);
        var result = executor.execute(
                call, new SetPassword(admin.id(), hash, false, Optional.of(SessionCookies.sessionId(cookie))));
        Resource<AdminSpec, NoStatus> now = executor.reader().local().require(CoreKinds.ADMIN, admin.id());
        return CommandExecutor.withWriteHeaders(
                ApiResponse.json(shape(now, SessionCookies.csrf(call.request()))), call, result);
    }

    /** Returns the owner of the session cookie, which forwarded requests carry too. */
    static Optional<Resource<AdminSpec, NoStatus>> admin(ApiCall call, Resources resources) {
        return SessionCookies.value(call.request())
                .flatMap(cookie -> resources.get(CoreKinds.SESSION, SessionCookies.sessionId(cookie)))
                .flatMap(
                        session -> resources.get(CoreKinds.ADMIN, session.spec().admin()))
                .filter(admin -> admin.id().equals(call.caller().actor().owner()));
    }

    private SessionView shape(Resource<AdminSpec, NoStatus> admin, String csrf) {
        return new SessionView(
                admin.name(),
                admin.spec().role(),
                csrf,
                admin.spec().mustChangePassword(),
                admin.spec().totp().isPresent(),
                RequestAuthenticator.mustSetUpTotp(
                        admin.spec(), executor.reader().local()),
                admin.spec().oidc().isPresent(),
                reseller(CommandActor.of(admin)));
    }

    private Optional<ResellerView> reseller(CommandActor actor) {
        Resources resources = executor.reader().local();
        return resources
                .get(CoreKinds.ADMIN, actor.owner())
                .filter(_ -> actor.isReseller())
                .map(admin -> new ResellerView(
                        admin.spec().quota().orElse(ResellerQuota.NONE),
                        OwnedUsers.of(resources.view(), admin.id()),
                        resources.timeZone().getId()));
    }

    /**
     * What a reseller needs to know of their account and of the cluster, neither of which they can read.
     *
     * @param timeZone The cluster's time zone.
     */
    record ResellerView(@FlattenedFields ResellerQuota quota, OwnedUsers owned, String timeZone) {}

    /**
     * The request to create a session.
     *
     * @param name The administrator's name.
     * @param password The administrator's password.
     * @param code From their authenticator app, or a recovery code. If it is needed, the refusal is totp_required.
     */
    record CreateSessionRequest(String name, String password, Optional<String> code) {
        @Override
        public String toString() {
            return "CreateSessionRequest[redacted]";
        }
    }

    /**
     * The request to change the password.
     *
     * @param old The present password.
     * @param newPassword The new one.
     */
    record ChangePasswordRequest(
            String old, @JsonProperty("new") String newPassword) {
        @Override
        public String toString() {
            return "ChangePasswordRequest[redacted]";
        }
    }

    /**
     * The caller's identity and CSRF token.
     *
     * @param csrf Every request with the cookie needs it in the header Covey-Csrf. Only a login reveals it.
     * @param totp Whether they have a second factor.
     * @param mustSetUpTotp Whether they must set one up before anything else.
     * @param oidc Whether they log in through OpenID Connect, and so have no password here.
     */
    record SessionView(
            String admin,
            AccessRole role,
            String csrf,
            boolean mustChangePassword,
            boolean totp,
            boolean mustSetUpTotp,
            boolean oidc,
            @OmittedIfEmpty Optional<ResellerView> reseller) {

        @Override
        public String toString() {
            return "SessionView[redacted]";
        }
    }
}
