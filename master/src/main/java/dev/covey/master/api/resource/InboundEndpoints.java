package dev.covey.master.api.resource;

import dev.covey.model.HostPort;
import static dev.covey.master.api.door.Endpoint.SELF;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.IntRange;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.InboundView;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Labels;
import dev.covey.master.command.Seals;
import dev.covey.master.command.vpn.ChangeInbound;
import dev.covey.master.command.vpn.CreateInbound;
import dev.covey.master.command.vpn.DeleteInbound;
import dev.covey.master.command.vpn.InboundInput;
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

    private final Desk desk;
    private final Lists lists;
    private final Seals seals;
    private final IdGenerator ids;
    private final SiteProbe probe;

    /** Creates the endpoints. The probe checks masquerade sites when they are set. */
    public InboundEndpoints(Desk desk, Lists lists, Seals seals, IdGenerator ids, SiteProbe probe) {
        this.desk = desk;
        this.lists = lists;
        this.seals = seals;
        this.ids = ids;
        this.probe = probe;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists inbounds, by name.", InboundView.class),
                        call -> lists.of(call, Kind.INBOUND)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG,
                                "Creates an inbound on a worker.",
                                CreateInboundRequest.class,
                                InboundView.class),
                        this::create),
                Endpoint.live(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns an inbound.", InboundView.class),
                        this::get),
                Endpoint.writes(
                        Method.PATCH,
                        ONE,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Updates an inbound.",
                                UpdateInboundRequest.class,
                                InboundView.class),
                        this::change),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Deletes an inbound."),
                        this::delete));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().find(Type.INBOUND, call.variable("inbound")));
    }

    private Response create(Call call) {
        var body = call.body(CreateInboundRequest.class);
        InboundInput input = body.settings().input();
        checkSite(call, input.masquerade());
        return desk.make(
                call, new CreateInbound(body.node(), input, RealityKeys.generate(ids::secret), seals));
    }

    private Response change(Call call) {
        InboundInput input = call.body(UpdateInboundRequest.class).input();
        checkSite(call, input.masquerade());
        return desk.change(
                call, new ChangeInbound(call.variable("inbound"), call.ifMatch(), input));
    }

    private Response delete(Call call) {
        String inbound = call.variable("inbound");
        if (!call.request().target().flag("plan")) {
            return desk.finish(call, new DeleteInbound(inbound, call.ifMatch()));
        }
        Reading reading = desk.reading(call);
        return reading.mark(
                Response.json(
                        new Plans(reading.resources(), desk.live())
                                .inbound(reading.resources().find(Type.INBOUND, inbound))));
    }

    /** Checks that the masquerade site is reachable and supports TLS 1.3. */
    private void checkSite(Call call, Optional<String> masquerade) {
        if (masquerade.isEmpty() || call.request().target().flag("force")) {
            return;
        }
        String site = masquerade.get();
        SiteProbe.Finding finding =
                probe.look(HostPort.parse("masquerade", site, 443));
        switch (finding) {
            case GOOD -> {}
            case NO_TLS_1_3 ->
                    throw Expect.conflict(
                            "masquerade_no_tls13",
                            "Expected site '%s' to speak TLS 1.3, but it does not.".formatted(site)
                                    + " Choose another site, or use force.");
            case UNREACHABLE ->
                    throw Expect.conflict(
                            "masquerade_unreachable",
                            "Expected site '%s' to be reachable from this master, but it is not."
                                            .formatted(site)
                                    + " Choose another site, or use force.");
        }
    }

    /**
     * The settings of an inbound; omitted ones are unchanged.
     *
     * @param allowedNetworks Private address ranges (CIDR) that every user of this inbound can
     *     reach.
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
                    name,
                    port,
                    masquerade,
                    route,
                    blockTorrents,
                    allowedNetworks,
                    new Labels(labels));
        }
    }

    /** The request to create an inbound. It needs a name and a masquerade site. */
    record CreateInboundRequest(String node, @JsonUnwrapped UpdateInboundRequest settings) {}
}
