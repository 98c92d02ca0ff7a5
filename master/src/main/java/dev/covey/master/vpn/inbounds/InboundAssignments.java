package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.vpn.exits.ExitScope;
import dev.covey.master.vpn.listeners.ImportedUrlPlanner;
import dev.covey.master.vpn.probes.ObservedInbound;
import dev.covey.master.vpn.probes.ProbeCoordinator;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundHop;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.UserCredentials;
import dev.covey.wire.v1.ChainItem;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.NextHopItem;
import dev.covey.wire.v1.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assigns inbounds to their workers. Each assignment is tagged with the inbound's route, which selects the users that
 * the worker receives. The hops after a chain's entry receive no users.
 */
public record InboundAssignments(SecretUnsealer unsealer, Supplier<List<NodeAddress>> nodeAddresses)
        implements AssignmentSource {

    /** The tag that every inbound has. No route has this id. */
    public static final String ANY_INBOUND = "*";

    @Override
    public Kind kind() {
        return VpnKinds.INBOUND;
    }

    @Override
    public Set<String> possibleTags(StoreView view) {
        return Stream.concat(Stream.of(ANY_INBOUND), view.ids(VpnKinds.ROUTE).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources
                .get(VpnKinds.INBOUND, id)
                .filter(inbound -> inbound.spec().settings().enabled())
                .map(inbound -> items(inbound, resources))
                .orElse(List.of())
                .stream()
                .map(placed -> withImportedUrls(placed, resources))
                .toList();
    }

    private static PlacedItem withImportedUrls(PlacedItem placed, Resources resources) {
        Item.Builder item = placed.item().toBuilder();
        // The sites behind an inbound forward requests for imported subscription URLs themselves, after they have
        // matched their own names.
        ImportedUrlPlanner.relay(resources, placed.node(), item.getInbound().getPort())
                .filter(_ -> item.getInbound().getLocalPort() != SharedPorts.RELAY)
                .ifPresent(item.getInboundBuilder()::setImportedUrls);
        return new PlacedItem(placed.node(), item.build(), placed.tags());
    }

    @Override
    public List<String> itemKeys(Key key) {
        return IntStream.rangeClosed(1, 1 + InboundHop.MAX)
                .mapToObj(number -> InboundListener.id(key.toString(), number))
                .toList();
    }

    private List<PlacedItem> items(Resource<InboundSpec, InboundStatus> inbound, Resources resources) {
        List<InboundListener> chain = InboundListener.of(inbound.id(), inbound.spec());
        InboundSettings settings = inbound.spec().settings();
        if (chain.size() == 1) {
            return List.of(item(
                    inbound,
                    chain.getFirst(),
                    egress(settings, true, true)
                            .addAllPeerCredentials(new ExitScope(resources, unsealer).peerCredentials(inbound))));
        }
        List<NodeSpec> workers = chain.stream()
                .flatMap(hop -> resources.get(CoreKinds.NODE, hop.spec().node()).stream())
                .map(Resource::spec)
                .toList();
        if (workers.size() < chain.size()) {
            // Skipping a removed hop would let traffic take a path that nobody chose.
            return List.of(item(
                    inbound, chain.getFirst(), egress(settings, true, false).setChain(ChainItem.getDefaultInstance())));
        }
        List<PlacedItem> items = new ArrayList<>();
        for (int i = 0; i < chain.size(); i++) {
            boolean exit = i == chain.size() - 1;
            ChainItem.Builder place = ChainItem.newBuilder().setCredential(credential(inbound.key(), chain.get(i)));
            if (!exit) {
                place.setNext(next(
                        inbound.key(), chain.get(i + 1), InboundListener.address(workers.get(i), workers.get(i + 1))));
            }
            items.add(item(inbound, chain.get(i), egress(settings, i == 0, exit).setChain(place)));
        }
        return List.copyOf(items);
    }

    /** It depends on the previous worker, so one that leaves the chain cannot log in any more. The entry has none. */
    private String credential(Key inbound, InboundListener hop) {
        return hop.previous()
                .map(worker -> UserCredentials.nodeKey(
                        unsealer.open(inbound.specRow(), hop.spec().privateKey()), worker))
                .orElse("");
    }

    private NextHopItem.Builder next(Key inbound, InboundListener hop, String host) {
        InboundEndpoint endpoint = InboundEndpoint.direct(host, hop.spec());
        return NextHopItem.newBuilder()
                .setHost(host)
                .setPort(endpoint.port())
                .setServerName(endpoint.serverName())
                .setPublicKey(endpoint.publicKey())
                .setShortId(endpoint.shortId())
                .setFingerprint(
                        endpoint.options().equals(ConnectionOptions.DEFAULT)
                                ? ""
                                : endpoint.options().fingerprint())
                .setCredential(credential(inbound, hop));
    }

    private EgressItem.Builder egress(InboundSettings settings, boolean entry, boolean exit) {
        return EgressItem.newBuilder()
                .addAllAllowedNetworks(exit ? settings.blocking().allowedNetworks() : List.of())
                .addAllNodes(nodeAddresses.get())
                .setAllowSmtp(settings.blocking().allowSmtp())
                .addAllBlockedPorts(settings.blocking().blockedPorts())
                .addAllBlockedDomains(settings.blocking().blockedDomains())
                .setIdleTimeoutSeconds(settings.idleTimeoutSeconds())
                .setConnectionLogSeconds(entry ? settings.connectionLogSeconds() : 0);
    }

    private PlacedItem item(
            Resource<InboundSpec, InboundStatus> inbound, InboundListener listener, EgressItem.Builder egress) {
        InboundSpec spec = listener.spec();
        String privateKey = unsealer.open(inbound.key().specRow(), spec.privateKey());
        InboundItem.Builder item = InboundItem.newBuilder()
                .setId(listener.id())
                .setGeneration(inbound.meta().generation())
                .setPort(spec.port())
                .setLocalPort(spec.sitePort())
                .setProxyProtocol(spec.sendsProxyHeader())
                .setBlockTorrents(inbound.spec().settings().blocking().blockTorrents())
                .setRelayed(!spec.settings().advertise().isEmpty())
                .setEgress(egress)
                .setProbeCredential(ProbeCoordinator.credential(privateKey))
                .addAllShortIds(spec.shortIds())
                .setRoute(spec.route());
        addStack(item, inbound.key(), spec, privateKey);
        Set<String> tags = spec.route().isEmpty() ? Set.of(ANY_INBOUND) : Set.of(ANY_INBOUND, spec.route());
        return new PlacedItem(
                spec.node(),
                Item.newBuilder().setKey(listener.itemKey()).setInbound(item).build(),
                listener.previous().isEmpty() ? tags : Set.of());
    }

    private void addStack(InboundItem.Builder item, Key inbound, InboundSpec spec, String realityKey) {
        ProtocolStack stack = spec.settings().stack();
        item.setProtocol("vlessReality").addAllServerNames(spec.settings().tls().serverNames());
        if (!stack.equals(ProtocolStack.DEFAULT)) {
            item.setProtocol("stack").setStack(EndpointItems.item(stack));
        }
        if (!spec.settings().connection().equals(ConnectionOptions.DEFAULT)) {
            item.setOptions(EndpointItems.item(spec.settings().connection()));
        }
        switch (stack.security()) {
            case REALITY ->
                item.setMasqueradeHost(spec.site().host().toLowerCase(Locale.ROOT))
                        .setMasqueradePort(spec.site().port())
                        .setPrivateKey(realityKey);
            case TLS -> {
                item.setAcmeAccount(spec.tls().orElseThrow().challenge());
                spec.certificate()
                        .ifPresent(held -> item.setCertificate(held.chain())
                                .setPrivateKey(unsealer.open(inbound.specRow(), held.key())));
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
