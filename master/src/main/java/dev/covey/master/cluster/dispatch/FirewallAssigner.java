package dev.covey.master.cluster.dispatch;

import dev.covey.master.cluster.firewall.FirewallSnapshot;
import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.FirewallItem;
import dev.covey.wire.v1.Item;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Recompiles the nodes' firewall assignments when their inputs change. For one thread. */
final class FirewallAssigner {
    /** The inputs that the dispatcher does not watch for other reasons. */
    static final List<String> WATCHED =
            List.of(StoredFirewall.ROW, Key.specPrefix(Kind.JOIN_STRING), Key.specPrefix(Kind.CLUSTER));

    private final DispatchContext context;
    private Set<String> assigned = Set.of();
    private Instant validUntil = Instant.MIN;

    FirewallAssigner(DispatchContext context) {
        this.context = context;
    }

    void changed(List<String> rows) {
        if (!rows.stream()
                .allMatch(row ->
                        row.startsWith(Key.specPrefix(Kind.USER)) || row.startsWith(Key.statusPrefix(Kind.USER)))) {
            invalidate();
        }
    }

    void invalidate() {
        validUntil = Instant.MIN;
    }

    /** Queues the assignments that have changed. A cluster without a firewall has none. */
    void refresh() {
        Resources resources = context.resources();
        if (resources.view().get(StoredFirewall.ROW).isEmpty()
                || context.dependencies().time().now().isBefore(validUntil)) {
            return;
        }
        FirewallSnapshot snapshot =
                FirewallSnapshot.read(resources, context.dependencies().time().now());
        validUntil = snapshot.validUntil();
        Map<String, FirewallItem> items = snapshot.assignments();
        assigned.stream()
                .filter(node -> !items.containsKey(node))
                .forEach(node -> context.catalog().place(key(node), null));
        items.forEach(this::assign);
        assigned = items.keySet();
    }

    private void assign(String node, FirewallItem firewall) {
        String key = key(node);
        SetHash before = context.catalog().node(node).hash(key);
        context.catalog()
                .place(
                        key,
                        new AssignmentBuilder.Placed(
                                node,
                                Item.newBuilder()
                                        .setKey(key)
                                        .setFirewall(firewall)
                                        .build()));
        context.sessions()
                .of(node)
                .ifPresent(session -> context.sessions().touch(session).itemChanged(key, before));
    }

    private static String key(String node) {
        return "firewall/" + node;
    }
}
