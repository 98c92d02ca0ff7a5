package dev.covey.master.vpn.listeners;

import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.PanelItem;
import dev.covey.wire.v1.PanelUrlItem;
import dev.covey.wire.v1.SubscriptionsItem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends the nodes what they need to serve subscription URLs as workers. With the default settings it sends nothing. For
 * one thread.
 */
public final class SubscriptionAssigner implements DispatchFeature {

    /** Begins the key of a node's item; the node's id follows. */
    public static final String PREFIX = "subscriptions/";

    private final DispatchContext context;
    private Map<String, SubscriptionsItem> assigned = Map.of();
    private boolean loaded;
    private boolean stale;

    /** Creates the assigner. */
    public SubscriptionAssigner(DispatchContext context) {
        this.context = context;
    }

    /** The other kinds that it reads are watched for other reasons. */
    @Override
    public List<String> watched() {
        return List.of(Key.specPrefix(VpnKinds.PANEL));
    }

    @Override
    public void itemsLoaded(Resources resources) {
        loaded = true;
        assign(resources, Map.of());
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        stale |=
                rows.stream().anyMatch(row -> ImportedUrlPlanner.INPUTS.stream().anyMatch(row::startsWith));
    }

    @Override
    public void tick(long nanos) {
        if (loaded && stale) {
            stale = false;
            assign(context.resources(), assigned);
        }
    }

    private void assign(Resources resources, Map<String, SubscriptionsItem> known) {
        Map<String, SubscriptionsItem> items = plan(resources);
        addPanels(resources, items);
        assigned.keySet().stream()
                .filter(node -> !items.containsKey(node))
                .forEach(node -> context.assignments().place(PREFIX + node, null));
        items.forEach((node, subscriptions) -> {
            if (!subscriptions.equals(known.get(node))) {
                Item item = Item.newBuilder()
                        .setKey(PREFIX + node)
                        .setSubscriptions(subscriptions)
                        .build();
                context.assignments().place(item.getKey(), new PlacedItem(node, item));
            }
        });
        if (!relayed(items).equals(relayed(known))) {
            Stream.of(VpnKinds.INBOUND, ElasticKinds.LOAD_BALANCER)
                    .forEach(kind -> context.assignments().reloadAll(resources, kind));
        }
        assigned = items;
    }

    /** Returns the imported subscription URLs that inbounds and sites forward, each with its node. */
    private static List<String> relayed(Map<String, SubscriptionsItem> items) {
        return items.entrySet().stream()
                .flatMap(item -> item.getValue().getPanelsList().stream()
                        .flatMap(panel -> panel.getUrlsList().stream())
                        .filter(url -> url.getListener() == PanelUrlItem.Listener.RELAYED)
                        .map(url -> item.getKey() + " " + url.getUrl()))
                .toList();
    }

    private void addPanels(Resources resources, Map<String, SubscriptionsItem> items) {
        if (resources.view().ids(VpnKinds.PANEL).isEmpty()) {
            return;
        }
        for (Resource<NodeSpec, NodeStatus> node : resources.list(CoreKinds.NODE)) {
            List<PanelItem> panels = new ImportedUrlPlanner(resources, node)
                    .items(context.dependencies().unsealer());
            if (!panels.isEmpty()) {
                boolean onHttpsPort = panels.stream()
                        .flatMap(panel -> panel.getUrlsList().stream())
                        .anyMatch(url -> url.getListener() == PanelUrlItem.Listener.HTTPS);
                items.merge(
                        node.id(),
                        SubscriptionsItem.newBuilder()
                                .addAllPanels(panels)
                                .setOnHttpsPort(onHttpsPort)
                                .build(),
                        (own, old) -> own.toBuilder().mergeFrom(old).build());
            }
        }
    }

    /** Returns the items by node id. */
    public static Map<String, SubscriptionsItem> plan(Resources resources) {
        ExposureSettings settings = resources.exposure();
        Map<String, SubscriptionsItem> items = new TreeMap<>();
        if (settings.subscriptionUrls().isEmpty() && settings.trustedProxies().isEmpty()) {
            return items;
        }
        for (Resource<NodeSpec, NodeStatus> node : resources.list(CoreKinds.NODE)) {
            SubscriptionsItem.Builder item = SubscriptionsItem.newBuilder()
                    .addAllPaths(settings.paths())
                    .addAllTrustedProxies(settings.trustedProxies())
                    .setOnHttpsPort(settings.namesHttpsPort(node.spec()));
            if (!node.spec().master()
                    && settings.needsSubscriptionPort(node.spec())
                    && !SubscriptionListener.isTaken(
                            ClaimRegistry.of(resources), node.id(), settings.subscriptionPort())) {
                item.setOwnPort(settings.subscriptionPort());
            }
            items.put(node.id(), item.build());
        }
        return items;
    }
}
