package dev.covey.master.elastic;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.metrics.TimeSeriesStore;
import dev.covey.model.FieldChecks;
import dev.covey.model.Type;
import java.time.Duration;
import java.time.InstantSource;

/** Serves the history of an elastic cluster's metrics, which only the active master has. */
public record ElasticMetricsEndpoint(CommandExecutor executor, InstantSource time) {
    private static final long MIN_SECONDS = 60;
    private static final long MAX_SECONDS = TimeSeriesStore.RETENTION.toSeconds();
    private static final QueryParameter SECONDS = QueryParameter.number(
                    "seconds", "How far back the history goes. Default: 3600.")
            .between(MIN_SECONDS, MAX_SECONDS);

    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return ApiEndpoint.live(
                "/v1/clusters/{name}/{id}/history",
                AccessLevel.VIEWER,
                EndpointDoc.reads(
                                "clusters",
                                "Returns the size, load, request rate and error rate of an elastic cluster over time.",
                                ElasticMetricsView.class)
                        .with(SECONDS),
                this::history);
    }

    private ApiResponse history(ApiCall call) {
        String text = SECONDS.of(call).orElse("3600");
        long seconds = text.matches("[0-9]{1,9}") ? Long.parseLong(text) : 0;
        FieldChecks.that(
                seconds >= MIN_SECONDS && seconds <= MAX_SECONDS,
                SECONDS.name(),
                "a number from %d to %d".formatted(MIN_SECONDS, MAX_SECONDS),
                text);
        ReadResult result = executor.reading(call);
        var cluster = result.resources().require(Type.CLUSTER, call.variable("id"));
        if (cluster.spec().elastic().isEmpty()) {
            throw CommandPreconditions.conflict("not_elastic", "This cluster is not elastic.");
        }
        return result.mark(ApiResponse.json(new ElasticMetrics(executor.live().metrics())
                .history(cluster.id(), time.instant(), Duration.ofSeconds(seconds))));
    }
}
