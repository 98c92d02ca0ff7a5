package dev.covey.master.vpn;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.membership.DeletionPlanner;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.HostPort;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.runtime.ids.IdGenerator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** REST endpoints for inbounds, the entry points into the VPN. */
public final class InboundEndpoints {

    private static final String TAG = "inbounds";
    private static final String ALL = SELF + "/inbounds";
    private static final String ONE = ALL + "/{inbound}";
    private static final QueryParameter FORCE =
            QueryParameter.flag("force", "Skips the check that the masquerade site is reachable and speaks TLS 1.3.");

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final StoreSealer seals;
    private final IdGenerator ids;
    private final SiteProbe probe;

    /** Creates the endpoints. The probe checks masquerade sites when they are set. */
    public InboundEndpoints(
            CommandExecutor executor, ListHandler lists, StoreSealer seals, IdGenerator ids, SiteProbe probe) {
        this.executor = executor;
        this.lists = lists;
        this.seals = seals;
        this.ids = ids;
        this.probe = probe;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.live(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists inbounds, by name.", InboundView.class),
                        call -> lists.of(call, Kind.INBOUND)),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                        TAG,
                                        "Creates an inbound on a worker.",
                                        CreateInboundRequest.class,
                                        InboundView.class)
                                .with(FORCE),
                        this::create),
                ApiEndpoint.live(
                        ONE,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns an inbound.", InboundView.class),
                        this::get),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(TAG, "Updates an inbound.", UpdateInboundRequest.class, InboundView.class)
                                .with(FORCE)
                                .conditional(),
                        this::change),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Deletes an inbound.")
                                .conditional()
                                .withOwnPlan(),
                        this::delete));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(Type.INBOUND, call.variable("inbound")));
    }

    private ApiResponse create(ApiCall call) {
        var body = call.body(CreateInboundRequest.class);
        InboundInput input = body.settings().input();
        checkSite(call, input.masquerade());
        return executor.create(call, new CreateInbound(body.node(), input, RealityKeys.generate(ids::secret), seals));
    }

    private ApiResponse change(ApiCall call) {
        InboundInput input = call.body(UpdateInboundRequest.class).input();
        checkSite(call, input.masquerade());
        return executor.change(call, new ChangeInbound(call.variable("inbound"), call.ifMatch(), input));
    }

    private ApiResponse delete(ApiCall call) {
        String inbound = call.variable("inbound");
        if (!call.isDryRun()) {
            return executor.finish(call, new DeleteInbound(inbound, call.ifMatch()));
        }
        ReadResult result = executor.reading(call);
        return result.mark(ApiResponse.json(new DeletionPlanner(result.resources(), executor.live())
                .inbound(result.resources().find(Type.INBOUND, inbound))));
    }

    /** Checks that the masquerade site is reachable and supports TLS 1.3. */
    private void checkSite(ApiCall call, Optional<String> masquerade) {
        if (masquerade.isEmpty() || FORCE.isSet(call)) {
            return;
        }
        String site = masquerade.get();
        SiteProbe.Finding finding = probe.probe(HostPort.parse("masquerade", site, 443));
        switch (finding) {
            case GOOD -> {}
            case NO_TLS_1_3 ->
                throw CommandPreconditions.conflict(
                        "masquerade_no_tls13",
                        "Site '%s' does not support TLS 1.3.".formatted(site)
                                + " Choose another site, or use force.");
            case UNREACHABLE ->
                throw CommandPreconditions.conflict(
                        "masquerade_unreachable",
                        "Site '%s' is not reachable from this master.".formatted(site)
                                + " Choose another site, or use force.");
        }
    }

    /**
     * The settings of an inbound; omitted ones are unchanged.
     *
     * @param name Its name: up to 128 printable characters.
     * @param port The TCP port that it listens on.
     * @param masquerade HOST[:PORT] of the TLS 1.3 site that it looks like.
     * @param route Name or id of its route; empty for none.
     * @param blockTorrents Whether it blocks BitTorrent.
     * @param allowedNetworks Private address ranges (CIDR) that every user of this inbound can reach.
     * @param labels Labels to set; null removes one.
     */
    record UpdateInboundRequest(
            Optional<String> name,
            @IntRange(min = 1, max = 65535) Optional<Integer> port,
            Optional<String> masquerade,
            Optional<String> route,
            Optional<Boolean> blockTorrents,
            Optional<List<String>> allowedNetworks,
            Map<String, Optional<String>> labels) {
        InboundInput input() {
            return new InboundInput(
                    name, port, masquerade, route, blockTorrents, allowedNetworks, new LabelPatch(labels));
        }
    }

    /**
     * The request to create an inbound. It needs a name and a masquerade site.
     *
     * @param node Name or id of its worker.
     */
    record CreateInboundRequest(String node, @JsonUnwrapped UpdateInboundRequest settings) {}
}
