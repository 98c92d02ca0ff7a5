package dev.covey.master.vpn.connections;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.SearchConnections;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * The REST endpoint that searches connection logs. There is deliberately none that lists what a user has visited.
 *
 * @param time cluster time
 */
public record ConnectionLogEndpoints(CommandExecutor executor, NodeRequestBroker broker, InstantSource time) {

    private static final QueryParameter TO =
            QueryParameter.text("to", "The address or name that was reached, with an optional port. Required.");
    private static final QueryParameter AT = QueryParameter.text("at", "When, in RFC 3339. Defaults to now.");
    private static final QueryParameter WITHIN = QueryParameter.number(
                    "withinSeconds", "How long before or after that a connection was opened. Defaults to 600.")
            .between(1, InboundSettings.MAX_LOG_SECONDS);

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(new ApiEndpoint(
                HttpRoute.of(RequestMethod.GET, ApiEndpoint.SELF + "/nodes/{node}/connections"),
                AccessLevel.ADMIN,
                ForwardingPolicy.ACTIVE,
                EndpointDoc.reads(
                                "users",
                                "Finds the VPN users who reached an address through a node.",
                                ConnectionSearchView.class)
                        .with(TO, AT, WITHIN),
                this::search));
    }

    private ApiResponse search(ApiCall call) {
        Resources resources = executor.reading(call).resources();
        var node = resources.find(CoreKinds.NODE, call.variable("node"));
        ConnectionSearch search = new ConnectionSearch(resources, this::ask, question(call));
        var inbounds = resources.stream(VpnKinds.INBOUND)
                .filter(inbound -> inbound.spec().passes(node.id()))
                .toList();
        if (inbounds.stream().allMatch(inbound -> inbound.spec().settings().connectionLogSeconds() == 0)) {
            throw CommandPreconditions.conflict(
                    "no_connection_log",
                    "No inbound on node '%s' has a connection log. Switch one on to answer such questions in the future."
                            .formatted(node.name()));
        }
        inbounds.forEach(search::search);
        return ApiResponse.json(search.result());
    }

    private ConnectionReport ask(String node, NodeRequest.Builder request) {
        try (var answer = broker.ask(node, request)) {
            return answer.first().getConnections();
        }
    }

    private SearchConnections question(ApiCall call) {
        String text = TO.of(call).orElse("");
        FieldChecks.require(!text.isEmpty(), TO.name(), "is required.");
        HostPort to = HostPort.parse(TO.name(), text, 1);
        boolean hasPort = text.matches("([^:]*|.*]):[0-9]+");
        String within = WITHIN.of(call).orElse("600");
        FieldChecks.that(within.matches("[0-9]{1,18}"), WITHIN.name(), "a number", within);
        long seconds = Long.parseLong(within);
        FieldChecks.range(WITHIN.name(), seconds, 1, InboundSettings.MAX_LOG_SECONDS);
        long now = time.instant().getEpochSecond();
        long at = AT.of(call).map(ConnectionLogEndpoints::second).orElse(now);
        FieldChecks.require(at - seconds <= now, AT.name(), "is in the future. Check its time zone.");
        return SearchConnections.newBuilder()
                .addHosts(to.host())
                .setPort(hasPort ? to.port() : 0)
                .setFrom(Math.max(0, at - seconds))
                .setTo(at + seconds)
                .setNow(now)
                .build();
    }

    private static long second(String text) {
        try {
            return Instant.parse(text).getEpochSecond();
        } catch (DateTimeException e) {
            throw new ProblemException(
                    new Problem.Invalid(AT.name(), "must be a time with its zone, such as 2031-01-31T12:00:00Z."));
        }
    }
}
