package dev.covey.master.guests.instances.status;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.task.Deadline;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Renews the leases of a worker whose agent has died, for at most the restart timeout (decision 82). Only the active
 * master answers, and only directly, because the worker is known by its client certificate.
 */
public record StandInLeaseEndpoint(StoreReader reader, LiveState live, Clock clock) {

    private static final QueryParameter ABSENT =
            QueryParameter.number("absentSeconds", "How long the agent has been dead.");

    private static final Duration MAX_CONFIRMATION = Duration.ofSeconds(3);

    /** The ids of the singletons that may run for {@link SingletonTimeouts#STAND_IN_LEASE} from the request. */
    record RenewedLeasesView(List<String> singletons) {}

    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return ApiEndpoint.queries(
                "/v1/leases",
                AccessLevel.PUBLIC,
                new EndpointDoc(
                                "system",
                                "Renews the leases of the calling node's singletons while its agent is dead.",
                                EndpointDoc.Payload.NONE,
                                200,
                                EndpointDoc.Payload.of(RenewedLeasesView.class))
                        .with(ABSENT)
                        .forNodes(),
                this::renew);
    }

    /**
     * The request is recorded first. So this master has seen it if it withdraws a lease after the read, and the next
     * master counts from its claim, which is later too.
     */
    private ApiResponse renew(ApiCall call) {
        Resources local = reader.local();
        String node = ForwardedHeaders.node(call.request(), local)
                .orElseThrow(HttpErrors::noSuchPath)
                .id();
        long absent = ABSENT.of(call).map(Long::parseLong).orElse(0L);
        LeadershipState before = live.leadership().leadershipState();
        if (!before.isActive()
                || absent >= local.failoverSettings().restartTimeout().toSeconds()) {
            return ApiResponse.json(new RenewedLeasesView(List.of()));
        }
        live.metrics().standInAsks(node, clock.nanos());
        Resources resources = reader.requireFresh();
        boolean stillActive = isConfirmed() && before.equals(live.leadership().leadershipState());
        return ApiResponse.json(new RenewedLeasesView(resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> stillActive && instance.spec().kind() == InstanceClass.SINGLETON)
                .filter(instance -> instance.status()
                        .filter(status ->
                                status.node().equals(node) && !status.state().isWithdrawn())
                        .isPresent())
                .map(Resource::id)
                .toList()));
    }

    private boolean isConfirmed() {
        CompletableFuture<Boolean> confirmed = live.leadership()
                .confirm()
                .handle((_, failure) -> failure == null)
                .toCompletableFuture();
        try (var _ = new Deadline(MAX_CONFIRMATION, () -> confirmed.complete(false))) {
            return confirmed.join();
        }
    }
}
