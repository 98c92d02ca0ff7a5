package dev.covey.agent.vpn.driver;

import dev.covey.runtime.time.Clock;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserAddress;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides from which addresses a user with an address limit may connect to this worker. The addresses that arrived
 * first are admitted, up to the limit. The active master can refuse some of them because the user is also connected to
 * other workers. Does no I/O; thread-safe.
 */
public final class AddressLimiter {
    private static final String INBOUND = "inbound/";

    /** An inactive address loses its place after this time, and a master's refusal ends. */
    private static final Duration EXPIRY = Duration.ofSeconds(20);

    /** For each user, the addresses that are remembered beyond the limit. */
    private static final int MAX_WAITING = 8;

    private static final int MAX_REPORTED = 10_000;

    /** A device changes the other half of its IPv6 address by itself (RFC 8981). */
    private static final int PREFIX_BYTES = 8;

    private final Clock clock;
    private final Map<Long, Integer> limits = new HashMap<>();
    private final Set<String> relayedInbounds = new HashSet<>();

    /** By user and address, in the order of arrival: when it was last active. */
    private final Map<Long, Map<String, Long>> active = new TreeMap<>();

    private Set<Source> refused = Set.of();
    private long refusedAt;

    private record Source(long user, String address) {}

    /** Creates a limiter that knows no limits yet. */
    public AddressLimiter(Clock clock) {
        this.clock = clock;
    }

    /** Applies a changed assignment of any kind; empty if it was removed. */
    public synchronized void assign(String key, Optional<Item> item) {
        Item now = item.orElse(Item.getDefaultInstance());
        if (now.getUser().getAddressLimit() > 0) {
            limits.put(now.getUser().getNumber(), now.getUser().getAddressLimit());
        } else if (key.startsWith(AccountNumbers.ITEM_PREFIX)) {
            long user = Long.parseLong(key.substring(AccountNumbers.ITEM_PREFIX.length()));
            limits.remove(user);
            active.remove(user);
        } else if (now.getInbound().getRelayed()) {
            relayedInbounds.add(key);
        } else {
            relayedInbounds.remove(key);
        }
    }

    /** Notes that a connection is active, and returns whether it may stay open. */
    public synchronized boolean admit(long user, String inbound, InetAddress from) {
        Integer limit = limits.get(user);
        if (limit == null || relayedInbounds.contains(INBOUND + inbound)) {
            return true;
        }
        byte[] bytes = from.getAddress();
        String address = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, PREFIX_BYTES));
        Map<String, Long> addresses = active.computeIfAbsent(user, _ -> new LinkedHashMap<>());
        addresses.values().removeIf(this::isExpired);
        if (addresses.containsKey(address) || addresses.size() < limit + MAX_WAITING) {
            addresses.put(address, clock.nanos());
        }
        return allowed(user, addresses).contains(address);
    }

    /** Returns the active addresses for a heartbeat. */
    public synchronized List<UserAddress> report() {
        active.values().forEach(addresses -> addresses.values().removeIf(this::isExpired));
        active.values().removeIf(Map::isEmpty);
        return active.entrySet().stream()
                .flatMap(user -> {
                    Set<String> allowed = allowed(user.getKey(), user.getValue());
                    return user.getValue().keySet().stream()
                            .map(address -> UserAddress.newBuilder()
                                    .setUser(user.getKey())
                                    .setAddress(address)
                                    .setRefused(!allowed.contains(address))
                                    .build());
                })
                .limit(MAX_REPORTED)
                .toList();
    }

    /** Replaces the refusals by those in the answer to a heartbeat. */
    public synchronized void refuse(List<UserAddress> addresses) {
        refused = addresses.stream()
                .map(each -> new Source(each.getUser(), each.getAddress()))
                .collect(Collectors.toSet());
        refusedAt = clock.nanos();
    }

    /** Returns whether any user of this worker has a limit. */
    public synchronized boolean hasLimits() {
        return !limits.isEmpty();
    }

    private Set<String> allowed(long user, Map<String, Long> addresses) {
        return addresses.keySet().stream()
                .filter(address -> !refused.contains(new Source(user, address)) || isExpired(refusedAt))
                .limit(limits.getOrDefault(user, 0))
                .collect(Collectors.toSet());
    }

    private boolean isExpired(long nanos) {
        return clock.since(nanos).compareTo(EXPIRY) > 0;
    }
}
