package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.auth.FailedLoginAudit;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.LoginThrottle;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** REST endpoints with which the console logs in through the OpenID provider. */
public final class OidcLoginEndpoints {

    private static final String TAG = "session";
    private static final String PATH = "/v1/session/oidc";
    private static final String THROTTLED = "oidc";
    private static final int MAX_AT_ONCE = 16;

    private final CommandExecutor executor;
    private final SessionEndpoints sessions;
    private final StoreSealer seals;
    private final FailedLoginAudit audit;
    private final LoginThrottle throttle;
    private final IdGenerator ids;
    private final Semaphore running = new Semaphore(MAX_AT_ONCE);

    /** Creates the endpoints. */
    public OidcLoginEndpoints(
            CommandExecutor executor,
            SessionEndpoints sessions,
            StoreSealer seals,
            FailedLoginAudit audit,
            Clock clock,
            IdGenerator ids) {
        this.executor = executor;
        this.sessions = sessions;
        this.seals = seals;
        this.audit = audit;
        this.throttle = new LoginThrottle(clock);
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        PATH,
                        AccessLevel.PUBLIC,
                        EndpointDoc.reads(
                                TAG, "Returns whether login through OpenID Connect is set up.", OidcOfferView.class),
                        _ -> ApiResponse.json(new OidcOfferView(
                                OidcSettings.of(executor.reader().local()).isPresent()))),
                ApiEndpoint.queries(
                        PATH + ":start",
                        AccessLevel.PUBLIC,
                        EndpointDoc.takes(
                                TAG,
                                "Returns the provider's login page, and sets a cookie that ties the login to this browser.",
                                StartOidcLoginRequest.class,
                                OidcRedirectView.class),
                        this::start),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":finish",
                        AccessLevel.PUBLIC,
                        EndpointDoc.creates(
                                        TAG,
                                        "Logs in with the code that the provider has given to this browser.",
                                        FinishOidcLoginRequest.class,
                                        SessionEndpoints.SessionView.class)
                                .withoutPlan(),
                        this::finish));
    }

    private ApiResponse start(ApiCall call) {
        String origin = call.body(StartOidcLoginRequest.class).origin();
        OidcAttempt attempt = OidcAttempt.of(
                OidcSettings.require(executor.reader().local()), new BearerTokens(ids::secret).session(), origin);
        return ApiResponse.json(new OidcRedirectView(OidcClient.authorizationUrl(attempt)))
                .with("Set-Cookie", attempt.cookieHeader());
    }

    private ApiResponse finish(ApiCall call) {
        var body = call.body(FinishOidcLoginRequest.class);
        FieldChecks.require(body.code().matches("[!-~]{1,8192}"), "code", "must be the provider's code.");
        Resources resources = executor.reader().requireFresh();
        OidcSettings settings = OidcSettings.require(resources);
        OidcAttempt attempt = call.request()
                .cookie(OidcAttempt.COOKIE)
                .filter(BearerTokens::isSession)
                .map(cookie -> OidcAttempt.of(settings, cookie, body.origin()))
                .filter(own -> Sha256Digests.constantTimeEquals(own.state(), body.state()))
                .orElseThrow(() -> new ProblemException(new Problem.Forbidden(
                        "oidc_state", "This login has expired, or another browser started it. Log in again.")));
        ClientNetwork network = ClientNetwork.of(ForwardedHeaders.origin(call.request(), resources));
        Resource<AdminSpec, NoStatus> account;
        try {
            account = admit(call, authenticate(attempt, body.code(), network));
        } catch (ProblemException e) {
            audit.record(network, Optional.empty());
            throw e;
        }
        throttle.succeeded(THROTTLED, network);
        return sessions.open(call, account, Optional.empty());
    }

    /** Bounds the requests that unauthenticated clients can make this master send to the provider. */
    private OidcClient.User authenticate(OidcAttempt attempt, String code, ClientNetwork network) {
        // It counts as failed until it succeeds, so that attempts at the same time do not all pass.
        synchronized (throttle) {
            throttle.check(THROTTLED, network);
            throttle.failed(THROTTLED, network);
        }
        if (!running.tryAcquire()) {
            throw new ProblemException(
                    new Problem.LimitReached("too_many_logins", "Too many logins are under way. Try again."));
        }
        try {
            return OidcClient.authenticate(
                    attempt, seals.open(OidcSettings.ROW, attempt.settings().clientSecret()), code);
        } finally {
            running.release();
        }
    }

    private Resource<AdminSpec, NoStatus> admit(ApiCall call, OidcClient.User user) {
        // The request's own id is for the command that opens the session.
        var _ = executor.execute(
                new ApiCall(call.request(), Map.of(), Optional.empty(), ids.id()),
                new CommandActor("oidc:" + user.identity().hash().substring(0, 12), AccessRole.VIEWER),
                new KindCommand(CoreKinds.ADMIN, "oidc", context -> OidcAccounts.admit(context, user)));
        return OidcAccounts.find(executor.reader().local(), user.identity()).orElseThrow(OidcAccounts::noRole);
    }

    /**
     * What the login page offers.
     *
     * @param enabled Whether an OpenID provider is set up.
     */
    record OidcOfferView(boolean enabled) {}

    /**
     * The request to start a login.
     *
     * @param origin The console's scheme, host and port. The provider sends the browser back to /oidc there.
     */
    record StartOidcLoginRequest(String origin) {}

    /**
     * Where to send the browser.
     *
     * @param url The provider's login page.
     */
    record OidcRedirectView(String url) {}

    /**
     * The request to finish a login.
     *
     * @param origin As at the start.
     * @param code From the query with which the browser came back.
     * @param state From the same query.
     */
    record FinishOidcLoginRequest(String origin, String code, String state) {
        @Override
        public String toString() {
            return "FinishOidcLoginRequest[redacted]";
        }
    }
}
