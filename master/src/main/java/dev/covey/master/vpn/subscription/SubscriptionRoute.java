package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.api.SecurityHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.SubscriptionUrl;
import dev.covey.pki.token.BearerTokens;
import dev.covey.wire.v1.PanelUrlItem;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes and serves subscription URLs on any node, including imported subscription URLs. Without a valid token a
 * client gets only a status. Never throws. Thread-safe.
 *
 * @param publishedPaths the paths of the cluster's subscription URLs
 */
public record SubscriptionRoute(
        Supplier<List<String>> publishedPaths,
        ImportedUrlTable importedUrls,
        Function<SubscriptionRequest, SubscriptionResponse> source) {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionRoute.class);

    /**
     * Answers on the node's usual HTTPS port, where earlier subscription URLs stay valid. Returns empty if the request
     * is not for a subscription URL.
     */
    public Optional<ApiResponse> onHttpsPort(ApiRequest request) {
        // Where tokens are at the root, each of the node's own pages looks like one.
        return importedUrl(request, each -> each.listener() == PanelUrlItem.Listener.HTTPS)
                .filter(response -> response.status() == 200)
                .or(() -> answer(request, true));
    }

    /** Answers on the subscription port, where everything but a published subscription URL is a bare 404. */
    public ApiResponse onOwnPort(ApiRequest request) {
        return answer(request, false)
                .filter(response -> response.status() != 404)
                .or(() -> importedUrl(request, each -> each.listener() == PanelUrlItem.Listener.SUBSCRIPTIONS))
                .orElseGet(() -> ApiResponse.bare(404));
    }

    /** Answers on a port that is open only for imported subscription URLs. */
    ApiResponse onPanelPort(ApiRequest request, int port) {
        return importedUrl(request, each -> each.port() == port && each.listener() != PanelUrlItem.Listener.NONE)
                .orElseGet(() -> ApiResponse.bare(404));
    }

    /** A token that two panels know at the same address opens neither account. */
    private Optional<ApiResponse> importedUrl(ApiRequest request, Predicate<ImportedUrlAddress> onListener) {
        List<ApiResponse> found = importedUrls.read(request, onListener).stream()
                .filter(_ -> request.method().safe())
                .map(asked -> serve(request, asked))
                .filter(response -> response.status() != 404)
                .toList();
        return found.stream()
                .filter(response -> found.size() == 1 || response.status() != 200)
                .findFirst();
    }

    private Optional<ApiResponse> answer(ApiRequest request, boolean withDefaultPath) {
        String target = request.target().path();
        String path = target.substring(0, target.lastIndexOf('/'));
        String token = target.substring(path.length() + 1);
        boolean link = request.method().safe()
                && BearerTokens.isSubscription(token)
                && ((withDefaultPath && path.equals(SubscriptionUrl.DEFAULT_PATH))
                        || publishedPaths.get().contains(path));
        return link ? Optional.of(serve(request, SubscriptionEndpoint.read(request, token))) : Optional.empty();
    }

    private ApiResponse serve(ApiRequest request, SubscriptionRequest asked) {
        try {
            ApiResponse response = SubscriptionEndpoint.write(source.apply(asked));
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
