package dev.covey.master.platform.api;

import dev.covey.master.platform.auth.ApiCaller;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.RequestAuthenticator;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RouteTable;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.UnreadableRowException;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes and authorizes every API request, then handles it locally or forwards it. Never throws. Thread-safe. */
public final class ApiRouter implements Function<ApiRequest, ApiResponse> {

    private static final Logger LOG = LoggerFactory.getLogger(ApiRouter.class);

    private final RouteTable<ApiEndpoint> routes;
    private final RequestAuthenticator authenticator;
    private final StoreReader reader;
    private final Delegates delegates;
    private final IdGenerator ids;

    /**
     * Handlers for requests that no local endpoint answers.
     *
     * @param clusterForwarder forwards to linked clusters
     * @param pages serves paths without an endpoint
     * @param documentation serves the paths below {@code /docs}, to callers who have logged in
     */
    public record Delegates(
            StoreLeadership leadership,
            ActiveMasterForwarder forwarder,
            LinkedClusterForwarder clusterForwarder,
            Function<ApiRequest, ApiResponse> pages,
            DocumentationSite documentation) {}

    /** Creates a router for the given endpoints. */
    public ApiRouter(
            List<ApiEndpoint> endpoints,
            RequestAuthenticator authenticator,
            StoreReader reader,
            Delegates delegates,
            IdGenerator ids) {
        this.routes = new RouteTable<>();
        endpoints.forEach(endpoint -> routes.add(endpoint.route(), endpoint));
        this.authenticator = authenticator;
        this.reader = reader;
        this.delegates = delegates;
        this.ids = ids;
    }

    @Override
    public ApiResponse apply(ApiRequest request) {
        ApiResponse plain = SecurityHeaders.of(answer(request));
        ApiResponse response = request.isAuthenticated() ? ResponseCompression.of(request, plain) : plain;
        return request.method() == RequestMethod.HEAD ? response.withoutBody() : response;
    }

    private ApiResponse answer(ApiRequest request) {
        try {
            return enter(request);
        } catch (ProblemException e) {
            return refusal(request, e.problem());
        } catch (UnreadableRowException e) {
            reader.local().faults().report(e);
            return request.isAuthenticated() ? refusal(request, e.problem()) : ProblemResponses.internal();
        } catch (RuntimeException | StackOverflowError e) {
            LOG.error("{} {} failed", request.method(), safe(request.target().path()), e);
            return ProblemResponses.internal();
        }
    }

    /** Only a caller who has logged in learns of the documentation. */
    private ApiResponse refusal(ApiRequest request, Problem problem) {
        return ProblemResponses.response(
                problem, request.isAuthenticated() ? delegates.documentation().pathFor(problem) : Optional.empty());
    }

    private ApiResponse enter(ApiRequest request) {
        ClusterPathResolver.ResolvedPath resolvedPath = reader.confirmingDenial(
                () -> ClusterPathResolver.resolve(request.target().rawSegments(), reader.local()), _ -> false);
        if (resolvedPath.linked().isPresent()) {
            return toLinkedCluster(
                    request, resolvedPath.segments(), resolvedPath.linked().get());
        }
        Optional<RouteTable.Match<ApiEndpoint>> match = routes.lookup(request.method(), resolvedPath.segments());
        if (match.isEmpty()) {
            return page(request);
        }
        ApiEndpoint endpoint = match.get().value();
        ApiCall call = call(request, match.get().variables(), endpoint.access(), endpoint.admitsResellers());
        call.authenticatedCaller().ifPresent(caller -> endpoint.checkScope(request, caller.actor()));
        endpoint.checkDeclared(call);
        return whileAuthorized(
                call,
                endpoint.reach() == ForwardingPolicy.LOCAL ? handle(endpoint, call) : onActiveMaster(endpoint, call));
    }

    /** Whoever has not finished logging in gets the same below {@code /docs} as at any other path: the console. */
    private ApiResponse page(ApiRequest request) {
        boolean reads = DocumentationSite.isRequested(request)
                && authenticator
                        .visitor(request, reader.local())
                        .filter(caller -> caller.session()
                                .filter(session -> session.mustChangePassword() || session.mustSetUpTotp())
                                .isEmpty())
                        .filter(caller -> !caller.actor().isReseller())
                        .isPresent();
        if (!reads) {
            return delegates.pages().apply(request);
        }
        request.markAuthenticated();
        return delegates.documentation().answer(request);
    }

    /** The linked cluster checks the caller's role again, and may have endpoints that this one lacks. */
    private ApiResponse toLinkedCluster(
            ApiRequest request, List<String> segments, Resource<ClusterSpec, ClusterStatus> cluster) {
        ApiCall call = call(request, Map.of(), AccessLevel.VIEWER, false);
        ApiCaller caller = call.caller();
        caller.actor().requireNoProjectLimit();
        if (!caller.actor().scope().equals(TokenScope.ALL)
                || !(caller.isAdmin() || request.method().safe())) {
            ApiEndpoint endpoint = routes.lookup(request.method(), segments)
                    .orElseThrow(HttpErrors::noSuchPath)
                    .value();
            caller.actor().require(endpoint.access().roleFor(caller.actor().permission()));
            endpoint.checkScope(request, caller.actor());
        }
        return whileAuthorized(call, delegates.clusterForwarder().forward(call, cluster));
    }

    /** Ends a stream when its caller's credentials or role change. The master that received the request does that. */
    private ApiResponse whileAuthorized(ApiCall call, ApiResponse response) {
        Optional<AccessRole> role =
                call.authenticatedCaller().filter(caller -> !caller.forwarded()).map(ApiRouter::role);
        if (role.isEmpty() || !(response.content() instanceof ApiResponse.Content.Stream(var writer))) {
            return response;
        }
        BooleanSupplier allowed = () -> authenticator
                .caller(call.request(), reader.local())
                .map(ApiRouter::role)
                .equals(role);
        return new ApiResponse(
                response.status(),
                response.headers(),
                new ApiResponse.Content.Stream(out -> RevocableStream.write(writer, out, allowed)));
    }

    private static AccessRole role(ApiCaller caller) {
        return caller.actor().permission();
    }

    private ApiCall call(ApiRequest request, Map<String, String> variables, AccessLevel access, boolean resellers) {
        boolean anonymous = !RequestAuthenticator.hasCredentials(request)
                && request.peer().chain().isEmpty();
        Optional<ApiCaller> caller = anonymous
                ? authorize(request, access, resellers)
                : reader.confirmingDenial(() -> authorize(request, access, resellers), _ -> false);
        if (access != AccessLevel.PUBLIC) {
            reader.requireLoaded();
        }
        return new ApiCall(request, variables, caller, ApiCall.requestId(request, ids));
    }

    /** Only an up-to-date master may say that something does not exist. */
    private ApiResponse handle(ApiEndpoint endpoint, ApiCall call) {
        if (endpoint.reach() != ForwardingPolicy.ACTIVE) {
            return reader.confirmingDenial(() -> endpoint.handle(call, reader), response -> response.status() == 404);
        }
        try {
            return endpoint.handle(call, reader);
        } catch (DryRunEnd end) {
            return ApiResponse.json(end.plan());
        } catch (ProblemException e) {
            if (StoreReader.isDenial(e.problem())) {
                reader.requireFresh(); // it may have been deposed without knowing
            }
            throw e;
        }
    }

    private ApiResponse onActiveMaster(ApiEndpoint endpoint, ApiCall call) {
        boolean forwarded = ForwardedHeaders.is(call.request());
        Supplier<Optional<ApiResponse>> attempt = () -> {
            if (delegates.leadership().leadershipState().isActive()) {
                return Optional.of(handle(endpoint, call));
            }
            return forwarded ? Optional.empty() : delegates.forwarder().forward(call);
        };
        if (forwarded) {
            return attempt.get()
                    .orElseThrow(() -> new ProblemException(
                            new Problem.Conflict(ForwardedHeaders.NOT_ACTIVE, "This master is not the active one.")));
        }
        return endpoint.reach() == ForwardingPolicy.LIVE
                ? attempt.get().orElseGet(() -> handle(endpoint, call))
                : new FailoverRetry(delegates.leadership(), Clock.system(), problem -> refusal(call.request(), problem))
                        .run(call.isRepeatable(), attempt)
                        .orElseThrow(() -> noActiveMaster(call.request()));
    }

    private static ProblemException noActiveMaster(ApiRequest request) {
        return new ProblemException(new Problem.Unavailable(
                "No active master can be reached from here.%s Try again in a moment."
                        .formatted(request.method().safe() ? "" : " " + Problem.NOTHING_DONE),
                Duration.ofSeconds(1)));
    }

    private Optional<ApiCaller> authorize(ApiRequest request, AccessLevel access, boolean resellers) {

        boolean member = access == AccessLevel.MEMBER
                && ForwardedHeaders.node(request, reader.local()).isPresent();
        if (access == AccessLevel.PUBLIC || member) {
            return Optional.empty();
        }
        ApiCaller caller = authenticator.caller(request, reader.local()).orElseThrow(ApiRouter::unknown);
        request.markAuthenticated();
        caller.session().filter(_ -> access != AccessLevel.OWN).ifPresent(ApiRouter::requireSetUp);
        if (!(resellers && caller.actor().isReseller())) {
            caller.actor().require(access.roleFor(caller.actor().permission()));
        }
        return Optional.of(caller);
    }

    private static void requireSetUp(ApiCaller.Session session) {
        if (session.mustChangePassword()) {
            throw new ProblemException(new Problem.Forbidden(
                    "password_change_required", "Change the temporary password first. Use POST /v1/session:password."));
        }
        if (session.mustSetUpTotp()) {
            throw new ProblemException(new Problem.Forbidden(
                    "totp_setup_required",
                    "This cluster requires a second factor. Set one up with PUT /v1/session/totp."));
        }
    }

    private static ProblemException unknown() {
        return new ProblemException(new Problem.Unauthenticated("The request has no valid token or session. Log in."));
    }

    /** A subscription's path holds its secret, and so does a shop's search for it. */
    private static String safe(String path) {
        return path.replaceFirst("^(/sub/|/api/.*by-short-uuid/).*", "$1…");
    }
}
