package dev.covey.master.api.door;

import dev.covey.master.api.auth.Authenticator;
import dev.covey.master.api.auth.Caller;
import dev.covey.master.api.auth.Forwarded;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Problems;
import dev.covey.master.api.http.Request;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.http.RouteTable;
import dev.covey.master.api.read.Reader;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes and authorizes every API request, then handles it locally or forwards it. Never throws.
 * Thread-safe.
 */
public final class Door implements Function<Request, Response> {

    private static final Logger LOG = LoggerFactory.getLogger(Door.class);

    private final RouteTable<Endpoint> routes;
    private final Authenticator authenticator;
    private final Reader reader;
    private final Elsewhere elsewhere;
    private final IdGenerator ids;

    /**
     * Handlers for requests that no local endpoint answers.
     *
     * @param abroad forwards to linked clusters
     * @param pages serves paths without an endpoint
     */
    public record Elsewhere(
            StoreLeadership leadership,
            Forwarder forwarder,
            Abroad abroad,
            Function<Request, Response> pages) {}

    /** Creates a router for the given endpoints. */
    public Door(
            List<Endpoint> endpoints,
            Authenticator authenticator,
            Reader reader,
            Elsewhere elsewhere,
            IdGenerator ids) {
        this.routes = new RouteTable<>();
        endpoints.forEach(endpoint -> routes.add(endpoint.route(), endpoint));
        this.authenticator = authenticator;
        this.reader = reader;
        this.elsewhere = elsewhere;
        this.ids = ids;
    }

    @Override
    public Response apply(Request request) {
        Response response = Hardening.of(answer(request));
        return request.method() == Method.HEAD ? response.withoutBody() : response;
    }

    private Response answer(Request request) {
        try {
            return enter(request);
        } catch (ProblemException e) {
            return Problems.response(e.problem());
        } catch (RuntimeException | StackOverflowError e) {
            LOG.error("{} {} failed", request.method(), safe(request.target().path()), e);
            return Problems.internal();
        }
    }

    private Response enter(Request request) {
        Paths.Way way = Paths.way(request.target().segments(), reader.local());
        if (way.linked().isPresent()) {
            Access access = request.method().safe() ? Access.VIEWER : Access.ADMIN;
            return elsewhere.abroad().pass(call(request, Map.of(), access), way.linked().get());
        }
        Optional<RouteTable.Match<Endpoint>> match =
                routes.lookup(request.method(), way.segments());
        if (match.isEmpty()) {
            return elsewhere.pages().apply(request);
        }
        Endpoint endpoint = match.get().value();
        Call call = call(request, match.get().variables(), endpoint.access());
        return endpoint.reach() == Reach.LOCAL
                ? endpoint.handler().handle(call)
                : onActiveMaster(endpoint, call);
    }

    private Call call(Request request, Map<String, String> variables, Access access) {
        return new Call(
                request, variables, admitted(request, access), Call.requestId(request, ids));
    }

    private Response onActiveMaster(Endpoint endpoint, Call call) {
        boolean forwarded = Forwarded.is(call.request());
        Supplier<Optional<Response>> attempt =
                () -> {
                    if (elsewhere.leadership().leadershipState().isActive()) {
                        return Optional.of(endpoint.handler().handle(call));
                    }
                    return forwarded ? Optional.empty() : elsewhere.forwarder().forward(call);
                };
        if (forwarded) {
            return attempt.get().orElseThrow(Door::noActiveMaster);
        }
        return endpoint.reach() == Reach.LIVE
                ? attempt.get().orElseGet(() -> endpoint.handler().handle(call))
                : new FailoverRetry(elsewhere.leadership(), Clock.system())
                        .run(call.isRepeatable(), attempt)
                        .orElseThrow(Door::noActiveMaster);
    }

    private static ProblemException noActiveMaster() {
        return new ProblemException(
                new Problem.Unavailable(
                        "Expected an active master, but none can be reached from here. Nothing was"
                                + " done. Try again in a moment.",
                        Duration.ofSeconds(1)));
    }

    private Optional<Caller> admitted(Request request, Access access) {
        boolean near = access == Access.NEARBY && request.peer().address().isLoopbackAddress();
        boolean member =
                access == Access.MEMBER && Forwarded.node(request, reader.local()).isPresent();
        if (access == Access.PUBLIC || near || member) {
            return Optional.empty();
        }
        Caller caller = known(request).orElseThrow(Door::unknown);
        request.markAuthenticated();
        boolean mustChange = caller.session().map(Caller.Session::mustChangePassword).orElse(false);
        if (mustChange && access != Access.OWN) {
            throw new ProblemException(
                    new Problem.Forbidden(
                            "password_change_required",
                            "Expected the temporary password to be changed first. Use POST"
                                    + " /v1/session:password."));
        }
        if (access == Access.ADMIN && !caller.isAdmin()) {
            throw new ProblemException(
                    new Problem.Forbidden(
                            "viewer",
                            "Expected the role admin, but "
                                    + caller.actor().name()
                                    + " has read-only access."));
        }
        return Optional.of(caller);
    }

    /** Falls back to a fresh view, because a new session may not have been replicated here yet. */
    private Optional<Caller> known(Request request) {
        Optional<Caller> here = authenticator.caller(request, reader.local());
        return here.isPresent() || !Authenticator.tries(request)
                ? here
                : reader.fresh().flatMap(fresh -> authenticator.caller(request, fresh));
    }

    private static ProblemException unknown() {
        return new ProblemException(
                new Problem.Unauthenticated(
                        "Expected a valid token or session, but found none. Log in."));
    }

    /** A subscription's path holds its secret. */
    private static String safe(String path) {
        return path.startsWith("/sub/") ? "/sub/…" : path;
    }
}
