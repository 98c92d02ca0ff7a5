package dev.covey.master.vpn;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.cluster.membership.DeletionPlanner;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.HostPort;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.Type;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.runtime.ids.IdGenerator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Inbounds, the ports at which VPN users connect. */
public record InboundKind(StoreSealer seals, IdGenerator ids, SiteProbe probe) {

    private static final QueryParameter FORCE =
            QueryParameter.flag("force", "Skips the check that the masquerade site is reachable and speaks TLS 1.3.");

    private static final String OPENED =
            "Warning: every user of this inbound can now reach {allowedNetworks} on all ports, from behind your firewall.";
    private static final String REFRESH =
            "The VPN core keeps running and open connections stay. After a change of port or site,"
                    + " apps must refresh their subscription to open new ones.";

    /** Returns the declaration. */
    public ResourceKind<InboundSpec, InboundStatus> declare() {
        return ResourceKind.of(Type.INBOUND, InboundView.class)
                .live()
                .write("create", "Creates an inbound on a worker.", CreateInboundRequest.class, this::create, FORCE)
                .write("update", "Updates an inbound.", UpdateInboundRequest.class, this::update, FORCE)
                .write("delete", "Deletes an inbound.", write -> new DeleteInbound(write.target()))
                .deletionPlan((inbound, views) -> new DeletionPlanner(views.resources(), views.live()).inbound(inbound))
                .afterCreation("It is on node '{nodeName}', port {port}.")
                .note("create", OPENED, "allowedNetworks")
                .note("update", OPENED, "allowedNetworks")
                .note("update", REFRESH, "port", "masquerade")
                .labelSwitch("probes", "Have workers probe it (the default), or offer it unchecked.")
                .columns(
                        "Manages inbounds (VPN entry points on workers).",
                        Column.of("Node", "nodeName"),
                        Column.of("Port", "port"),
                        Column.of("Route", "routeName"),
                        Column.of("Masquerade", "masquerade"),
                        Column.of("State", "status.state"),
                        Column.of("Online", "online"),
                        Column.of("Why", "status.why"),
                        Column.text("Traffic", "{bytesPerSecond:traffic}/s").detail(),
                        Column.text("BitTorrent", "{blockTorrents:blocked/allowed}")
                                .detail(),
                        Column.of("Allowed networks", "allowedNetworks").detail(),
                        Column.of("Probes", "labels.probes").detail(),
                        Column.of("Public key", "publicKey").detail());
    }

    private Command create(WriteRequest write) {
        var body = write.body(CreateInboundRequest.class);
        InboundInput input = body.settings().input();
        checkSite(write, input.masquerade());
        return new CreateInbound(body.node(), input, RealityKeys.generate(ids::secret), seals);
    }

    private Command update(WriteRequest write) {
        InboundInput input = write.body(UpdateInboundRequest.class).input();
        checkSite(write, input.masquerade());
        return new ChangeInbound(write.target(), input);
    }

    private void checkSite(WriteRequest write, Optional<String> masquerade) {
        if (masquerade.isEmpty() || write.flags().contains(FORCE)) {
            return;
        }
        String site = masquerade.get();
        SiteProbe.Finding finding = probe.probe(HostPort.parse("masquerade", site, 443));
        switch (finding) {
            case GOOD -> {}
            case NO_TLS_1_3 ->
                throw CommandPreconditions.conflict(
                        "masquerade_no_tls13",
                        "Site '%s' does not support TLS 1.3.".formatted(site) + " Choose another site, or use force.");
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
     * @param masquerade HOST[:PORT] of the TLS 1.3 site that it looks like. Required to create an inbound.
     * @param route Name or id of its route; empty for none.
     * @param blockTorrents Whether it blocks BitTorrent.
     * @param allowedNetworks Private address ranges (CIDR) that every user of this inbound can reach.
     * @param labels Labels to set; null removes one.
     */
    record UpdateInboundRequest(
            Optional<String> name,

            @RequestOption(label = "P", help = "A new inbound gets the first free port from 8446.")
            @IntRange(min = 1, max = 65535)
            Optional<Integer> port,

            @RequestOption(label = "HOST[:PORT]", required = true)
            Optional<String> masquerade,

            @RequestOption(label = "ROUTE") Optional<String> route,
            @RequestOption Optional<Boolean> blockTorrents,

            @RequestOption(name = "--allow-network", label = "CIDR", help = "Replaces the list; '' empties it.")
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
    record CreateInboundRequest(
            @RequestOption(label = "NODE", required = true) String node,
            @JsonUnwrapped UpdateInboundRequest settings) {}
}
