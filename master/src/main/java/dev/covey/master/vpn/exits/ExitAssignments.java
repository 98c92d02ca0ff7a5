package dev.covey.master.vpn.exits;

import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.vpn.split.DestinationSet;
import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.ExitSettings;
import dev.covey.model.vpn.ExitSpec;
import dev.covey.model.vpn.ExitStatus;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.v1.ExitItem;
import dev.covey.wire.v1.InboundExitItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ProxyExitItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Assigns each exit to the workers that use it. For the dispatcher's thread. */
public final class ExitAssignments implements AssignmentSource {
    private static final List<String> INPUTS = List.of(
            Key.specPrefix(VpnKinds.EXIT),
            Key.specPrefix(VpnKinds.INBOUND),
            Key.specPrefix(CoreKinds.NODE),
            Key.specPrefix(VpnKinds.SPLIT_LIST),
            SplitRouting.DOWNLOADS);

    private final DispatchContext context;

    /** Includes the nodes that were removed in this term, whose assignments must be taken back. */
    private final Set<String> nodes = new TreeSet<>();

    /** Creates the source for one leader term. */
    public ExitAssignments(DispatchContext context) {
        this.context = context;
    }

    @Override
    public Kind kind() {
        return VpnKinds.EXIT;
    }

    /** Inbounds and nodes are watched already. */
    @Override
    public List<String> watched() {
        return List.of(Key.specPrefix(VpnKinds.EXIT), Key.specPrefix(VpnKinds.SPLIT_LIST), SplitRouting.DOWNLOADS);
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        if (rows.stream().anyMatch(row -> row.startsWith(Key.specPrefix(VpnKinds.EXIT)))) {
            // Any inbound may have been the exit's, and must then drop the workers' credentials.
            context.assignments().reloadAll(resources, VpnKinds.INBOUND);
        }
        if (rows.stream().anyMatch(row -> INPUTS.stream().anyMatch(row::startsWith))) {
            context.assignments().reloadAll(resources, VpnKinds.EXIT);
            resources.stream(VpnKinds.EXIT)
                    .map(exit -> exit.spec().settings().inbound())
                    .filter(id -> !id.isEmpty())
                    .forEach(id -> context.assignments().reload(resources, new Key(VpnKinds.INBOUND, id)));
        }
    }

    @Override
    public List<String> itemKeys(Key key) {
        nodes.addAll(context.resources().view().ids(CoreKinds.NODE));
        return nodes.stream().map(node -> itemKey(key, node)).toList();
    }

    private static String itemKey(Key exit, String node) {
        return exit + ObservedExit.SEPARATOR + node;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources
                .get(VpnKinds.EXIT, id)
                .map(exit -> items(
                        exit, new ExitScope(resources, context.dependencies().unsealer())))
                .orElse(List.of());
    }

    private List<PlacedItem> items(Resource<ExitSpec, ExitStatus> exit, ExitScope scope) {
        ExitSettings settings = exit.spec().settings();
        DestinationSet listed = settings.allTraffic()
                ? DestinationSet.NONE
                : SplitRouting.knownDestinations(scope.resources(), settings.splitList());
        List<PlacedItem> items = new ArrayList<>();
        scope.listenersByNode(settings).forEach((node, listeners) -> {
            ExitItem.Builder item = via(exit, node, scope)
                    .setName(exit.name())
                    .addAllListeners(listeners)
                    .setAllTraffic(settings.allTraffic())
                    .setDomains(listed.domains())
                    .setNetworks(listed.networks())
                    .setDirectWhenDown(settings.whenDown() == ExitSettings.WhenDown.DIRECT)
                    .setProbeUrl(settings.probeUrl());
            if (!settings.allTraffic() && !scope.hasRoomForList(exit, node)) {
                item.clearDomains()
                        .clearNetworks()
                        .setBroken("The lists of this worker's exits exceed 2 MB, so this one takes no traffic.");
            }
            nodes.add(node);
            items.add(new PlacedItem(
                    node,
                    Item.newBuilder()
                            .setKey(itemKey(exit.key(), node))
                            .setExit(item)
                            .build()));
        });
        return items;
    }

    /**
     * A broken exit is assigned too, so that its traffic does not leave at the worker against the operator's choice.
     */
    private static ExitItem.Builder via(Resource<ExitSpec, ExitStatus> exit, String node, ExitScope scope) {
        ExitSettings settings = exit.spec().settings();
        ExitItem.Builder item = ExitItem.newBuilder();
        try {
            String secret = exit.spec()
                    .secret()
                    .map(box -> scope.unsealer().open(exit.key().specRow(), box))
                    .orElse("");
            if (!settings.proxy().isEmpty()) {
                return item.setProxy(ProxyExitItem.newBuilder()
                        .setUrl(settings.proxy())
                        .setUsername(settings.username())
                        .setPassword(secret));
            }
            if (!settings.inbound().isEmpty()) {
                return scope.target(settings)
                        .filter(inbound -> inbound.spec().hops().isEmpty())
                        .map(inbound -> item.setInbound(toInbound(inbound, node, scope)))
                        .orElseGet(() -> item.setBroken("Its inbound was deleted, or has hops."));
            }
            return settings.sourceAddress().isEmpty()
                    ? item.setWireguard(secret)
                    : item.setSourceAddress(settings.sourceAddress());
        } catch (ProblemException e) {
            return item.setBroken(e.problem().message());
        }
    }

    private static InboundExitItem.Builder toInbound(Resource<InboundSpec, ?> inbound, String node, ExitScope scope) {
        String host = InboundListener.address(
                scope.resources().require(CoreKinds.NODE, node).spec(),
                scope.resources().require(CoreKinds.NODE, inbound.spec().node()).spec());
        return InboundExitItem.newBuilder()
                .setEndpoint(EndpointItems.item(InboundEndpoint.direct(host, inbound.spec())))
                .setCredential(scope.credential(inbound, node));
    }

    @Override
    public List<ReportRows> reportRows() {
        return List.of(new ReportRows("exit/", ObservedExit.PREFIX, ObservedExit::of));
    }
}
