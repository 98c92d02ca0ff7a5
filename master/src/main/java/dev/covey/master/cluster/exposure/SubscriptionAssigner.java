package dev.covey.master.cluster.exposure;

import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.vpn.PortPlan;
import dev.covey.model.ExposureSettings;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.SubscriptionsItem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends the nodes what they need to answer subscription links as workers. With the default settings it sends nothing.
 * For one thread.
 */
public final class SubscriptionAssigner implements DispatchFeature {

    /** Begins the key of a node's item; the node's id follows. */
    public static final String PREFIX = "subscriptions/";

    private static final List<String> INPUTS = Stream.of(Kind.CLUSTER, Kind.NODE, Kind.INBOUND, Kind.LOAD_BALANCER)
            .map(Key::specPrefix)
            .toList();

    private final DispatchContext context;
    private Map<String, SubscriptionsItem> assigned = Map.of();
    private boolean loaded;
    private boolean stale;

    /** Creates the assigner. It adds no watch, because the kinds that it reads are watched for other reasons. */
    public SubscriptionAssigner(DispatchContext context) {
        this.context = context;
    }

    @Override
    public void itemsLoaded(Resources resources) {
        loaded = true;
        assign(resources, Map.of());
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        stale |= rows.stream().anyMatch(row -> INPUTS.stream().anyMatch(row::startsWith));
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
        assigned = items;
    }

    /** Returns the items by node id. */
    static Map<String, SubscriptionsItem> plan(Resources resources) {
        ExposureSettings settings = resources.exposure();
        Map<String, SubscriptionsItem> items = new TreeMap<>();
        if (settings.subscriptionUrls().isEmpty() && settings.trustedProxies().isEmpty()) {
            return items;
        }
        for (Resource<NodeSpec, NodeStatus> node : resources.list(Type.NODE)) {
            SubscriptionsItem.Builder item = SubscriptionsItem.newBuilder()
                    .addAllPaths(settings.paths())
                    .addAllTrustedProxies(settings.trustedProxies())
                    .setOnHttpsPort(settings.namesHttpsPort(node.spec()));
            if (!node.spec().master() && settings.needsSubscriptionPort(node.spec())) {
                new PortPlan(resources, node, "").subscriptionPort().ifPresent(item::setOwnPort);
            }
            items.put(node.id(), item.build());
        }
        return items;
    }
}
