package dev.covey.dist.node;

import dev.covey.master.api.door.Hardening;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Problems;
import dev.covey.master.api.http.Request;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.resource.SubscriptionEndpoint;
import dev.covey.master.subscription.Answer;
import dev.covey.master.subscription.SubscriptionRequest;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes the requests on a worker's HTTPS port: subscriptions for everybody, probes for this
 * machine only. Never throws. Thread-safe.
 */
record WorkerRoutes(
        Function<SubscriptionRequest, Answer> subscriptions, Function<Request, Response> probes)
        implements Function<Request, Response> {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerRoutes.class);

    @Override
    public Response apply(Request request) {
        Response response = Hardening.of(answer(request));
        return request.method() == Method.HEAD ? response.withoutBody() : response;
    }

    static Response notFound() {
        return Response.of(404, "text/plain; charset=utf-8", Json.utf8("Not found.\n"));
    }

    private Response answer(Request request) {
        try {
            return request.method().safe() ? route(request) : notFound();
        } catch (RuntimeException e) {
            // The path is not logged, because it may contain a token.
            LOG.error("A request failed", e);
            return Problems.internal();
        }
    }

    private Response route(Request request) {
        List<String> segments = request.target().segments();
        if (segments.size() == 2 && segments.getFirst().equals("sub")) {
            return SubscriptionEndpoint.serve(request, segments.getLast(), subscriptions);
        }
        return request.peer().address().isLoopbackAddress() ? probes.apply(request) : notFound();
    }
}
