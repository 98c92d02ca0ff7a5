package dev.covey.master.cluster.exposure;

import dev.covey.master.platform.auth.LocalRoot;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.pki.join.AccessTicket;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Filters every request on a master's HTTPS port. It serves the products' public pages, such as subscriptions. It
 * forwards other requests to the API if the client may reach the console, and otherwise returns a bare 404, or a bare
 * 503 until this master has the database. Thread-safe.
 *
 * @param local supplies this master's latest view
 * @param root recognizes root on this machine, who is always admitted
 * @param api handles the admitted requests, and still checks the caller's credentials
 */
public record ConsoleGate(
        ConsoleAccess access,
        Function<ApiRequest, Optional<ApiResponse>> publicPages,
        Supplier<Resources> local,
        Optional<LocalRoot> root,
        Function<ApiRequest, ApiResponse> api)
        implements Function<ApiRequest, ApiResponse> {

    private static final Pattern JOIN_PATHS =
            Pattern.compile("/install\\.sh|/package/covey-linux-\\w+\\.tar\\.gz|/v1/join(:check|:dial)?");

    /** Every node answers these on loopback, so that one check fits all of them. */
    private static final Set<String> HEALTH_CHECKS = Set.of("/healthz", "/readyz");

    @Override
    public ApiResponse apply(ApiRequest request) {
        return publicPages
                .apply(request)
                .orElseGet(() ->
                        admits(request) ? api.apply(request) : ApiResponse.bare(access.awaitsDatabase() ? 503 : 404));
    }

    /** The handshake accepts no certificate but that of a node of this cluster. */
    private boolean admits(ApiRequest request) {
        return !request.peer().chain().isEmpty()
                || access.admits(request.peer())
                || root.filter(known -> known.hasSent(request)).isPresent()
                || hasTicket(request.target())
                || (request.peer().isLocal()
                        && HEALTH_CHECKS.contains(request.target().path()));
    }

    private boolean hasTicket(RequestTarget target) {
        return target.parameter(AccessTicket.PARAMETER)
                .filter(given ->
                        tickets(target.path()).anyMatch(valid -> Sha256Digests.constantTimeEquals(valid, given)))
                .isPresent();
    }

    /** An expired or used join string keeps its ticket while it is stored, so that its holder learns what is wrong. */
    private Stream<String> tickets(String path) {
        if (JOIN_PATHS.matcher(path).matches()) {
            return local.get().list(CoreKinds.JOIN_STRING).stream()
                    .map(string -> AccessTicket.forJoining(string.spec().secretHash()));
        }
        return path.equals("/v1/epoch")
                ? local.get().ownCluster().stream().map(cluster -> AccessTicket.forEpoch(cluster.id()))
                : Stream.empty();
    }
}
