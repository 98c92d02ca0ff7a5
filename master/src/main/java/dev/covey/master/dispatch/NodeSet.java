package dev.covey.master.dispatch;

import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The workloads assigned to one node, excluding users.
 *
 * @param things by the key of their item
 * @param routes that its inbounds are in
 * @param serves whether it has an inbound
 */
record NodeSet(Map<String, Thing> things, Set<String> routes, boolean serves) {
    static final NodeSet EMPTY = new NodeSet(Map.of(), Set.of(), false);

    /** An assignment in wire form, with its hash. */
    record Thing(Item item, SetHash hash) {
        Thing(Item item) {
            this(item, SetHash.of(item));
        }
    }

    NodeSet {
        things = Map.copyOf(things);
        routes = Set.copyOf(routes);
    }

    /** Returns a copy with an item replaced, or removed if null. */
    NodeSet with(String key, @Nullable Thing thing) {
        Map<String, Thing> all = new TreeMap<>(things);
        if (thing == null) {
            all.remove(key);
        } else {
            all.put(key, thing);
        }
        Set<String> routes =
                all.values().stream()
                        .map(t -> t.item().getInbound().getRoute())
                        .filter(r -> !r.isEmpty())
                        .collect(Collectors.toSet());
        boolean serves = all.values().stream().anyMatch(t -> t.item().hasInbound());
        return new NodeSet(all, routes, serves);
    }

    /** Returns an item's hash, or the empty hash if it is absent. */
    SetHash hash(String key) {
        Thing thing = things.get(key);
        return thing == null ? SetHash.EMPTY : thing.hash();
    }
}
