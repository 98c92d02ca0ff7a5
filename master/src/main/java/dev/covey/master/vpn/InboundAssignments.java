package dev.covey.master.vpn;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WayIn;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.NodeAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/** Assigns inbounds to their workers. Each is tagged with its route, which selects the worker's users. */
public record InboundAssignments(SecretUnsealer unsealer, Supplier<List<NodeAddress>> nodeAddresses)
        implements AssignmentSource {

    /** The tag that every inbound has. No route has this id. */
    public static final String ANY_INBOUND = "*";

    @Override
    public Kind kind() {
        return Kind.INBOUND;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources
                .get(Type.INBOUND, id)
                .filter(inbound -> inbound.spec().settings().enabled())
                .map(this::inbound)
                .stream()
                .toList();
    }

    private PlacedItem inbound(Resource<InboundSpec, InboundStatus> inbound) {
        InboundSpec spec = inbound.spec();
        String privateKey = unsealer.open(inbound.key().specRow(), spec.privateKey());
        InboundItem.Builder item = InboundItem.newBuilder()
                .setId(inbound.id())
                .setGeneration(inbound.meta().generation())
                .setPort(spec.port())
                .setLocalPort(spec.sitePort())
                .setProxyProtocol(spec.sendsProxyHeader())
                .setBlockTorrents(spec.settings().blockTorrents())
                .setEgress(EgressItem.newBuilder()
                        .addAllAllowedNetworks(spec.settings().allowedNetworks())
                        .addAllNodes(nodeAddresses.get()))
                .setProbeCredential(ProbeCoordinator.credential(privateKey))
                .addAllShortIds(spec.shortIds())
                .setRoute(spec.route());
        addWay(item, inbound, privateKey);
        return new PlacedItem(
                spec.node(),
                Item.newBuilder()
                        .setKey(inbound.key().toString())
                        .setInbound(item)
                        .build(),
                spec.route().isEmpty() ? Set.of(ANY_INBOUND) : Set.of(ANY_INBOUND, spec.route()));
    }

    private void addWay(InboundItem.Builder item, Resource<InboundSpec, InboundStatus> inbound, String realityKey) {
        InboundSpec spec = inbound.spec();
        WayIn way = spec.settings().way();
        item.setProtocol("vlessReality").addAllServerNames(spec.settings().serverNames());
        if (!way.equals(WayIn.DEFAULT)) {
            item.setProtocol("way").setWay(EndpointItems.item(way));
        }
        switch (way.security()) {
            case REALITY ->
                item.setMasqueradeHost(spec.site().host().toLowerCase(Locale.ROOT))
                        .setMasqueradePort(spec.site().port())
                        .setPrivateKey(realityKey);
            case TLS -> {
                item.setAcmeAccount(spec.tls().orElseThrow().challenge());
                spec.certificate()
                        .ifPresent(held -> item.setCertificate(held.chain())
                                .setPrivateKey(unsealer.open(inbound.key().specRow(), held.key())));
            }
            case NONE -> item.setPrivateKey(spec.publicKey());
        }
    }

    @Override
    public List<ReportRows> reportRows() {
        return List.of(new ReportRows("inbound/", ObservedInbound.PREFIX, InboundAssignments::observed));
    }

    private static ObservedInbound observed(String node, ItemStatus reported) {
        return new ObservedInbound(
                node,
                reported.getGeneration(),
                reported.getState() == ItemStatus.State.ACTIVE,
                ObservedNode.cut(reported.getWhy()));
    }
}
