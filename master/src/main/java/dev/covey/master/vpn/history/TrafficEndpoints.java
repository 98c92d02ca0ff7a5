package dev.covey.master.vpn.history;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** REST endpoints for the traffic history. Any master answers from its own disk. */
public record TrafficEndpoints(CommandExecutor executor, TrafficHistory history) {
    private static final QueryParameter DAYS = QueryParameter.number(
                    "days", "How many days, ending today. Default: 30.")
            .between(1, TrafficCompactor.MAX_DAYS);
    private static final QueryParameter NODE = QueryParameter.text("node", "Only the traffic of this node.");

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                endpoint("/traffic", "Returns all users' traffic by day, node and user."),
                endpoint("/users/{user}/traffic", "Returns a user's traffic by day and node."));
    }

    private ApiEndpoint endpoint(String path, String summary) {
        return ApiEndpoint.reads(
                ApiEndpoint.SELF + path,
                AccessLevel.VIEWER,
                EndpointDoc.reads("users", summary, TrafficView.class).with(DAYS, NODE),
                this::traffic);
    }

    private ApiResponse traffic(ApiCall call) {
        int days = DAYS.of(call).map(TrafficEndpoints::days).orElse(TrafficHistory.DEFAULT_DAYS);
        ReadResult result = executor.reading(call);
        Resources resources = result.resources();
        var user = Optional.ofNullable(call.variables().get("user")).map(name -> resources.find(VpnKinds.USER, name));
        Optional<String> node =
                NODE.of(call).map(name -> resources.find(CoreKinds.NODE, name).id());
        TrafficHistory.Sums sums =
                history.read(resources, days, user.map(one -> one.spec().number()), node);
        List<String> userIds = user.map(one -> List.of(one.id()))
                .orElseGet(() -> resources.view().ids(VpnKinds.USER));
        return result.mark(ApiResponse.json(TrafficView.of(sums, resources, userIds)));
    }

    private static int days(String text) {
        int days = text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : 0;
        FieldChecks.require(
                days >= 1 && days <= TrafficCompactor.MAX_DAYS,
                DAYS.name(),
                "must be from 1 to " + TrafficCompactor.MAX_DAYS);
        return days;
    }
}
