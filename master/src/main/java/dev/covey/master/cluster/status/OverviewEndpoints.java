package dev.covey.master.cluster.status;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.HistoryPeriod;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.metrics.NodeHistoryView;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.TimeSeriesArchive;
import dev.covey.model.cluster.CoreKinds;
import java.time.Duration;
import java.util.List;

/** REST endpoints for the metrics of all nodes. */
public final class OverviewEndpoints {

    private final CommandExecutor executor;
    private final TimeSeriesArchive archive;

    /** Creates the endpoints. */
    public OverviewEndpoints(CommandExecutor executor, TimeSeriesArchive archive) {
        this.executor = executor;
        this.archive = archive;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.live(
                        SELF + "/metrics",
                        AccessLevel.VIEWER,
                        EndpointDoc.lists("overview", "Returns the latest metrics of all nodes.", NodeMetrics.class),
                        this::metrics),
                ApiEndpoint.live(
                        SELF + "/nodes/{node}/history",
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(
                                        "nodes",
                                        "Returns the CPU, memory, disk, traffic and users of a node over time.",
                                        NodeHistoryView.class)
                                .with(HistoryPeriod.SECONDS),
                        this::history));
    }

    private ApiResponse history(ApiCall call) {
        Duration period = HistoryPeriod.of(call);
        ReadResult result = executor.reading(call);
        String node =
                result.resources().find(CoreKinds.NODE, call.variable("node")).id();
        return result.mark(ApiResponse.json(NodeHistoryView.of(archive.read(node, period))));
    }

    private ApiResponse metrics(ApiCall call) {
        ReadResult result = executor.reading(call);
        return result.mark(ApiResponse.json(new ResourceList<>(
                ListHandler.select(call, executor.live().metrics().latest()),
                result.resources().view().revision())));
    }
}
