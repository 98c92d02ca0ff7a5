package dev.covey.node.process;

import dev.covey.master.platform.api.SecurityHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.vpn.subscription.SubscriptionEndpoint;
import dev.covey.master.vpn.subscription.SubscriptionRequest;
import dev.covey.master.vpn.subscription.SubscriptionResponse;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes the requests on a worker's HTTPS port: subscriptions for everybody, probes for this machine only, and the way
 * to the masters for administrators. Never throws. Thread-safe.
 */
record WorkerRoutes(
        Function<SubscriptionRequest, SubscriptionResponse> subscriptions,
        Function<ApiRequest, ApiResponse> probes,
        MasterReferral referral)
        implements Function<ApiRequest, ApiResponse> {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerRoutes.class);

    @Override
    public ApiResponse apply(ApiRequest request) {
        ApiResponse response = SecurityHeaders.of(answer(request));
        return request.method() == RequestMethod.HEAD ? response.withoutBody() : response;
    }

    static ApiResponse notFound() {
        return ApiResponse.of(404, "text/plain; charset=utf-8", Json.utf8("Not found.\n"));
    }

    private ApiResponse answer(ApiRequest request) {
        try {
            return route(request);
        } catch (RuntimeException e) {
            // The path is not logged, because it may contain a token.
            LOG.error("A request failed", e);
            return ProblemResponses.internal();
        }
    }

    private ApiResponse route(ApiRequest request) {
        List<String> segments = request.target().segments();
        boolean safe = request.method().safe();
        if (safe && segments.size() == 2 && segments.getFirst().equals("sub")) {
            return SubscriptionEndpoint.serve(request, segments.getLast(), subscriptions);
        }
        ApiResponse response =
                safe && request.peer().address().isLoopbackAddress() ? probes.apply(request) : notFound();
        return response.status() == 404 ? referral.answer(request).orElse(response) : response;
    }
}
