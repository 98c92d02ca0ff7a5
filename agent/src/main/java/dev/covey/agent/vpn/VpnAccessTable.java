package dev.covey.agent.vpn;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.model.ProblemException;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines which users may use which of this worker's inbounds, from its assignments and cluster time. Does no I/O;
 * not thread-safe.
 */
final class VpnAccessTable {

    private static final String INBOUND = "inbound/";

    private final Map<String, AssignedInbound> inbounds = new TreeMap<>();
    private final Map<Long, AssignedUser> users = new HashMap<>();
    private final Map<String, Long> numbers = new HashMap<>();
    private final NavigableSet<AssignedUser> expiries = new TreeSet<>(
            Comparator.comparingLong(AssignedUser::expiresAtMillis).thenComparingLong(AssignedUser::number));

    Map<String, AssignedInbound> inbounds() {
        return inbounds;
    }

    /** Applies a changed assignment and returns the number of the affected user, if any. */
    OptionalLong change(String key, Optional<Item> item) {
        if (key.startsWith(INBOUND)) {
            changeInbound(key.substring(INBOUND.length()), item.map(Item::getInbound));
            return OptionalLong.empty();
        }
        return key.startsWith(AccountNumbers.ITEM_PREFIX) ? changeUser(key, item) : OptionalLong.empty();
    }

    /** Returns the users who have expired since the previous call. */
    Set<Long> expire(long clusterMillis) {
        Set<Long> gone = new HashSet<>();
        while (!expiries.isEmpty() && expiries.first().expired(clusterMillis)) {
            gone.add(expiries.removeFirst().number());
        }
        return gone;
    }

    /** Returns the cluster time of the next expiry. */
    OptionalLong nextExpiry() {
        return expiries.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(expiries.first().expiresAtMillis());
    }

    /** Rebuilds the expiry schedule. */
    void rearm() {
        expiries.clear();
        users.values().forEach(this::arm);
    }

    /** Returns a user's credential for an inbound; null if the user has no access now. */
    @Nullable
    String credential(long number, AssignedInbound inbound, long clusterMillis) {
        AssignedUser user = users.get(number);
        if (user == null || !inbound.admitsUsers() || !user.mayUse(inbound.route()) || user.expired(clusterMillis)) {
            return null;
        }
        return user.credential(inbound).orElse(null);
    }

    /** Credentials of all users who may come in through an inbound now, by number. */
    Map<Long, String> admitted(AssignedInbound assignedInbound, long clusterMillis) {
        Map<Long, String> admitted = new HashMap<>(assignedInbound.peerCredentials());
        if (!assignedInbound.probeCredential().isEmpty()) {
            admitted.put(VpnDriver.PROBE_USER, assignedInbound.probeCredential());
        }
        assignedInbound.hopCredential().ifPresent(credential -> admitted.put(VpnDriver.HOP_USER, credential));
        if (!assignedInbound.admitsUsers()) {
            return admitted;
        }
        for (AssignedUser user : users.values()) {
            if (user.mayUse(assignedInbound.route()) && !user.expired(clusterMillis)) {
                user.credential(assignedInbound).ifPresent(credential -> admitted.put(user.number(), credential));
            }
        }
        return admitted;
    }

    private void changeInbound(String id, Optional<InboundItem> item) {
        item.ifPresentOrElse(i -> inbounds.put(id, parseInbound(i)), () -> inbounds.remove(id));
    }

    private static AssignedInbound parseInbound(InboundItem item) {
        try {
            Optional<InboundConfig> inbound = Optional.of(InboundConfig.of(item));
            return new AssignedInbound(
                    item.getId(), item.getGeneration(), item.getRoute(), inbound, "", item.getProbeCredential());
        } catch (ProblemException e) {
            String why = e.problem().message();
            return new AssignedInbound(item.getId(), item.getGeneration(), item.getRoute(), Optional.empty(), why, "");
        }
    }

    private OptionalLong changeUser(String key, Optional<Item> item) {
        Long before = numbers.remove(key);
        if (before != null) {
            disarm(users.remove(before));
        }
        if (item.filter(each -> each.getUser().hasImported()
                        || !each.getUser().getNodeKey().isEmpty())
                .isEmpty()) {
            return before == null ? OptionalLong.empty() : OptionalLong.of(before);
        }
        AssignedUser now = AssignedUser.of(item.get().getUser());
        users.put(now.number(), now);
        numbers.put(key, now.number());
        arm(now);
        return OptionalLong.of(now.number());
    }

    private void arm(AssignedUser user) {
        if (user.expiresAtMillis() != 0) {
            expiries.add(user);
        }
    }

    private void disarm(@Nullable AssignedUser user) {
        if (user != null) {
            expiries.remove(user);
        }
    }
}
