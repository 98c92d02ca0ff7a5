package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.TcpFlow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which user owns each connection that the VPN core reports. At the size limit it evicts the oldest entry.
 * Thread-safe.
 */
final class UserConnections {

    static final int MAX_CONNECTIONS = 200_000;
    private static final long YOUNG_NANOS = Duration.ofSeconds(10).toNanos();

    /** The user and inbound of a connection. */
    record Owner(long user, String inbound) {}

    private record Entry(Set<Owner> owners, long since) {}

    private final LinkedHashMap<TcpFlow, Entry> flows = new LinkedHashMap<>();
    private final Set<Owner> barred = new HashSet<>();

    /**
     * Records a new connection.
     *
     * @param shared whether it may carry other users too, as HTTP/2 from a CDN does
     * @return false if its user was removed; the caller must then close it
     */
    synchronized boolean opened(TcpFlow flow, Owner owner, boolean shared, long now) {
        if (barred.contains(owner)) {
            return false;
        }
        Entry before = flows.remove(flow);
        Set<Owner> owners = new HashSet<>(shared && before != null ? before.owners() : Set.of());
        owners.add(owner);
        flows.put(flow, new Entry(Set.copyOf(owners), now));
        if (flows.size() > MAX_CONNECTIONS) {
            Iterator<TcpFlow> oldest = flows.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        return true;
    }

    /** Blocks a user on an inbound, and removes and returns the user's connections. */
    synchronized List<TcpFlow> expel(Owner owner) {
        barred.add(owner);
        return take(entry -> entry.owners().contains(owner));
    }

    /** Unblocks users on an inbound. */
    synchronized void admit(String inbound, Collection<Long> users) {
        users.forEach(user -> barred.remove(new Owner(user, inbound)));
    }

    /** Removes and returns the connections of a closed inbound. */
    synchronized List<TcpFlow> close(String inbound) {
        barred.removeIf(owner -> owner.inbound().equals(inbound));
        return takeAll(inbound);
    }

    /** Removes and returns the connections of an inbound that stays open. */
    synchronized List<TcpFlow> takeAll(String inbound) {
        return take(entry ->
                entry.owners().stream().anyMatch(owner -> owner.inbound().equals(inbound)));
    }

    /** Returns the connected users by inbound. */
    synchronized Map<String, Set<Long>> users() {
        Map<String, Set<Long>> users = new HashMap<>();
        for (Entry entry : flows.values()) {
            entry.owners()
                    .forEach(owner -> users.computeIfAbsent(owner.inbound(), _ -> new HashSet<>())
                            .add(owner.user()));
        }
        return users;
    }

    /** Drops closed connections, but keeps recent ones that {@code living} may not include yet. */
    synchronized void keepOnly(Set<TcpFlow> living, long now) {
        flows.entrySet()
                .removeIf(
                        e -> !living.contains(e.getKey()) && now - e.getValue().since() > YOUNG_NANOS);
    }

    synchronized Set<Owner> owners(TcpFlow flow) {
        Entry entry = flows.get(flow);
        return entry == null ? Set.of() : entry.owners();
    }

    synchronized boolean isEmpty() {
        return flows.isEmpty();
    }

    /** Returns the local ports of the tracked connections. */
    synchronized Set<Integer> ports() {
        Set<Integer> ports = new HashSet<>();
        flows.keySet().forEach(flow -> ports.add(flow.local().getPort()));
        return ports;
    }

    /** Resets the state for a new core. */
    synchronized void clear() {
        flows.clear();
        barred.clear();
    }

    private interface Choice {
        boolean takes(Entry entry);
    }

    private List<TcpFlow> take(Choice choice) {
        List<TcpFlow> taken = new ArrayList<>();
        flows.entrySet().removeIf(e -> {
            boolean takes = choice.takes(e.getValue());
            if (takes) {
                taken.add(e.getKey());
            }
            return takes;
        });
        return taken;
    }
}
