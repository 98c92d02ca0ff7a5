package dev.covey.node.worker;

import dev.covey.master.platform.api.SecurityHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.vpn.subscription.SubscriptionRoute;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes the requests on a worker's HTTPS port: subscriptions for everybody, probes for this machine only, and a
 * referral to the masters for administrators. Everything else gets a bare status. Never throws. Thread-safe.
 */
record WorkerRoutes(SubscriptionRoute subscriptions, Function<ApiRequest, ApiResponse> probes, MasterReferral referral)
        implements Function<ApiRequest, ApiResponse> {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerRoutes.class);

    @Override
    public ApiResponse apply(ApiRequest request) {
        try {
            return subscriptions
                    .onHttpsPort(request)
                    .or(() -> forInsiders(request))
                    .orElseGet(() -> ApiResponse.bare(404));
        } catch (RuntimeException e) {
            // The path is not logged, because it may contain a token.
            LOG.error("A request failed", e);
            return ApiResponse.bare(500);
        }
    }

    private Optional<ApiResponse> forInsiders(ApiRequest request) {
        return Optional.of(request)
                .filter(_ -> request.method().safe() && request.peer().isLocal())
                .map(probes)
                .filter(response -> response.status() != 404)
                .or(() -> referral.answer(request))
                .map(SecurityHeaders::of)
                .map(response -> request.method() == RequestMethod.HEAD ? response.withoutBody() : response);
    }
}
