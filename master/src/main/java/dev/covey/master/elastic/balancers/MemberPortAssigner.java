package dev.covey.master.elastic.balancers;

import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MemberPortsItem;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Sends the workers what {@link MemberPortPlanner} computes, whenever it changes. For one thread. */
public final class MemberPortAssigner implements DispatchFeature {

    private static final String PREFIX = "member-ports/";

    /** The inputs that the dispatcher watches for other reasons. */
    private static final List<String> INPUTS = List.of(
            Key.specPrefix(GuestKinds.INSTANCE),
            Key.statusPrefix(GuestKinds.INSTANCE),
            Key.specPrefix(ElasticKinds.LOAD_BALANCER),
            Key.specPrefix(CoreKinds.NODE));

    /** What nodes report of themselves is not watched, and is read this often. */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

    private final DispatchContext context;
    private Map<String, MemberPortsItem> assigned = Map.of();
    private boolean loaded;
    private boolean stale;
    private long refreshedAt;

    /** Creates the assigner for one leader term. */
    public MemberPortAssigner(DispatchContext context) {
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
        if (loaded && (stale || nanos - refreshedAt >= REFRESH_INTERVAL.toNanos())) {
            stale = false;
            refreshedAt = nanos;
            assign(context.resources(), assigned);
        }
    }

    /** Places the items that differ from those that the catalog is known to have. */
    private void assign(Resources resources, Map<String, MemberPortsItem> known) {
        Map<String, MemberPortsItem> items = new MemberPortPlanner(resources).plan();
        assigned.keySet().stream()
                .filter(node -> !items.containsKey(node))
                .forEach(node -> context.assignments().place(PREFIX + node, null));
        items.forEach((node, ports) -> {
            if (!ports.equals(known.get(node))) {
                Item item = Item.newBuilder()
                        .setKey(PREFIX + node)
                        .setMemberPorts(ports)
                        .build();
                context.assignments().place(item.getKey(), new PlacedItem(node, item));
            }
        });
        assigned = items;
    }
}
