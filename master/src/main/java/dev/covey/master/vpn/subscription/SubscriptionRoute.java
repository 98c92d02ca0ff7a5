package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.api.SecurityHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.ProblemException;
import dev.covey.model.SubscriptionUrl;
import dev.covey.pki.token.BearerTokens;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes and answers subscription links on any node. Without a valid token a client gets only a status. Never
 * throws. Thread-safe.
 *
 * @param publishedPaths the paths of the cluster's subscription URLs
 */
public record SubscriptionRoute(
        Supplier<List<String>> publishedPaths, Function<SubscriptionRequest, SubscriptionResponse> source) {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionRoute.class);

    /** Answers on the node's usual HTTPS port, where earlier links stay valid; empty if the request is no link. */
    public Optional<ApiResponse> onHttpsPort(ApiRequest request) {
        return answer(request, true);
    }

    /** Answers on the subscription port, where everything but a published link is a bare 404. */
    public ApiResponse onOwnPort(ApiRequest request) {
        return answer(request, false).orElseGet(() -> ApiResponse.bare(404));
    }

    private Optional<ApiResponse> answer(ApiRequest request, boolean withDefaultPath) {
        String target = request.target().path();
        String path = target.substring(0, target.lastIndexOf('/'));
        String token = target.substring(path.length() + 1);
        boolean link = request.method().safe()
                && BearerTokens.isSubscription(token)
                && ((withDefaultPath && path.equals(SubscriptionUrl.DEFAULT_PATH))
                        || publishedPaths.get().contains(path));
        return link ? Optional.of(serve(request, token)) : Optional.empty();
    }

    private ApiResponse serve(ApiRequest request, String token) {
        try {
            ApiResponse response = SubscriptionEndpoint.serve(request, token, source);
            ApiResponse sent = response.headers().isEmpty() ? response : SecurityHeaders.of(response);
            return request.method() == RequestMethod.HEAD ? sent.withoutBody() : sent;
        } catch (ProblemException e) {
            return ApiResponse.bare(503);
        } catch (RuntimeException e) {
            // The path is not logged, because it contains the token.
            LOG.error("A request for a subscription failed", e);
            return ApiResponse.bare(500);
        }
    }
}
