package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.control.ElasticMetrics;
import dev.covey.master.elastic.control.ElasticMetricsView;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.HistoryPeriod;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.metrics.TimeSeriesArchive;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import java.time.Duration;

/** Serves the history of an elastic cluster's metrics, from the active master. */
public record ElasticMetricsEndpoint(CommandExecutor executor, TimeSeriesArchive archive) {
    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return ApiEndpoint.live(
                "/v1/clusters/{name}/{id}/history",
                AccessLevel.VIEWER,
                EndpointDoc.reads(
                                "clusters",
                                "Returns the size, load, request rate and error rate of an elastic cluster over time.",
                                ElasticMetricsView.class)
                        .with(HistoryPeriod.SECONDS),
                this::history);
    }

    private ApiResponse history(ApiCall call) {
        Duration period = HistoryPeriod.of(call);
        ReadResult result = executor.reading(call);
        var cluster = result.resources().require(CoreKinds.CLUSTER, call.variable("id"));
        if (ElasticSpec.of(cluster.spec()).isEmpty()) {
            throw CommandPreconditions.conflict("not_elastic", "This cluster is not elastic.");
        }
        return result.mark(ApiResponse.json(ElasticMetrics.view(archive.read(cluster.id(), period))));
    }
}
