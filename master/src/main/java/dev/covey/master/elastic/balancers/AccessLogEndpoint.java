package dev.covey.master.elastic.balancers;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.guests.instances.tasks.InstanceOutputRelay;
import dev.covey.master.guests.instances.tasks.LogQuery;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.ReadAccessLog;

/** Streams the access log of a load balancer from its worker, in the format of an instance's log. */
public record AccessLogEndpoint(StoreReader reader, NodeRequestBroker broker) {

    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return new ApiEndpoint(
                HttpRoute.of(RequestMethod.GET, SELF + "/loadbalancers/{loadBalancer}/log"),
                AccessLevel.VIEWER,
                ForwardingPolicy.ACTIVE,
                EndpointDoc.reads("loadbalancers", "Streams a load balancer's access log.", SseWriter.TYPE)
                        .with(LogQuery.LINES, LogQuery.FOLLOW),
                this::log);
    }

    private ApiResponse log(ApiCall call) {
        var balancer = reader.local().find(ElasticKinds.LOAD_BALANCER, call.variable("loadBalancer"));
        var what = ReadAccessLog.newBuilder().setBalancer(balancer.id()).setLog(LogQuery.of(call));
        var request =
                broker.ask(balancer.spec().node(), NodeRequest.newBuilder().setReadAccessLog(what));
        return ApiResponse.stream(SseWriter.TYPE, out -> new InstanceOutputRelay(request, new SseWriter(out)).pass());
    }
}
