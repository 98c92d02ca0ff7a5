package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FirewallItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.Register;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Recompiles the nodes' firewall assignments when their inputs change. For one thread. */
public final class FirewallAssigner implements DispatchFeature {
    /** The inputs that the dispatcher does not watch for other reasons. */
    private static final List<String> WATCHED =
            List.of(StoredFirewall.ROW, Key.specPrefix(CoreKinds.JOIN_STRING), Key.specPrefix(CoreKinds.CLUSTER));

    /** No rule depends on the kinds that change all the time. */
    private static final List<String> IGNORED = KindCatalog.with(Kind.Trait.NUMEROUS).stream()
            .flatMap(kind -> Stream.of(Key.specPrefix(kind), Key.statusPrefix(kind)))
            .toList();

    private final DispatchContext context;
    private final List<FirewallSource> sources;
    private Set<String> assigned = Set.of();
    private Instant validUntil = Instant.MIN;

    public FirewallAssigner(DispatchContext context, List<FirewallSource> sources) {
        this.context = context;
        this.sources = sources;
    }

    @Override
    public List<String> watched() {
        return WATCHED;
    }

    @Override
    public void itemsLoaded(Resources resources) {
        invalidate();
        refresh();
    }

    @Override
    public void opened(AgentSession session, Register register) {
        context.reports().then("firewall", this::invalidate);
    }

    @Override
    public void tick(long nanos) {
        refresh();
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        if (!rows.stream().allMatch(row -> IGNORED.stream().anyMatch(row::startsWith))) {
            invalidate();
        }
    }

    private void invalidate() {
        validUntil = Instant.MIN;
    }

    /** Queues the assignments that have changed. A cluster without a firewall has none. */
    private void refresh() {
        Resources resources = context.resources();
        if (resources.view().get(StoredFirewall.ROW).isEmpty()
                || context.dependencies().time().now().isBefore(validUntil)) {
            return;
        }
        FirewallSnapshot snapshot =
                FirewallSnapshot.read(resources, context.dependencies().time().now(), sources);
        validUntil = snapshot.validUntil();
        Map<String, FirewallItem> items = snapshot.assignments();
        assigned.stream()
                .filter(node -> !items.containsKey(node))
                .forEach(node -> context.catalog().place(key(node), null));
        items.forEach(this::assign);
        assigned = items.keySet();
    }

    private void assign(String node, FirewallItem firewall) {
        Item item = Item.newBuilder().setKey(key(node)).setFirewall(firewall).build();
        context.assignments().place(item.getKey(), new PlacedItem(node, item));
    }

    private static String key(String node) {
        return "firewall/" + node;
    }
}
