package dev.covey.master.vpn.devices;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.UserAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Enforces each user's address limit across all workers. The addresses that are reported first are admitted, up to the
 * limit. The arbiter stores nothing: a new active master learns the addresses from the next heartbeats. For the
 * dispatcher's thread.
 */
public final class AddressArbiter implements DispatchFeature {
    /** An address that no worker has reported for this long loses its place. */
    private static final long EXPIRY_NANOS = Duration.ofSeconds(10).toNanos();

    private static final int MAX_A_HEARTBEAT = 10_000;
    private static final int MAX_ADDRESS_LENGTH = 16;

    /** About 25 MB of heap. Further addresses are limited only by their workers. */
    private static final int MAX_PLACES = 100_000;

    private final LongSupplier now;
    private final Limits limits;
    private final LongConsumer onRefusal;

    /** By user and address, in the order of arrival: when it was last reported. */
    private final Map<Long, SequencedMap<String, Long>> places = new HashMap<>();

    private int placeCount;
    private OptionalLong firstReportAt = OptionalLong.empty();

    /** Looks up address limits. */
    @FunctionalInterface
    public interface Limits {
        /** Returns a user's limit; 0 if there is none, or if the user is not assigned to that node. */
        int of(long user, String node);
    }

    /**
     * Creates an arbiter for one leader term.
     *
     * @param now monotonic nanoseconds
     * @param onRefusal is given the number of a user with each heartbeat that has a refused address of theirs
     */
    public AddressArbiter(LongSupplier now, Limits limits, LongConsumer onRefusal) {
        this.onRefusal = onRefusal;
        this.now = now;
        this.limits = limits;
    }

    @Override
    public void answer(AgentSession session, Heartbeat heartbeat, HeartbeatSeen.Builder answer) {
        answer.addAllRefusedAddresses(
                refused(session.node(), heartbeat.getMetrics().getUserAddressesList()));
    }

    List<UserAddress> refused(String node, List<UserAddress> reported) {
        List<UserAddress> refused = new ArrayList<>();
        for (UserAddress each : reported.subList(0, Math.min(reported.size(), MAX_A_HEARTBEAT))) {
            int limit = limits.of(each.getUser(), node);
            if (limit > 0 && each.getAddress().length() <= MAX_ADDRESS_LENGTH && !admit(each, limit)) {
                refused.add(each);
                onRefusal.accept(each.getUser());
            }
        }
        return refused;
    }

    private boolean admit(UserAddress report, int limit) {
        long nanos = now.getAsLong();
        firstReportAt = OptionalLong.of(firstReportAt.orElse(nanos));
        SequencedMap<String, Long> taken =
                places.computeIfAbsent(report.getUser(), _ -> LinkedHashMap.newLinkedHashMap(1));
        while (taken.size() > limit) {
            taken.pollLastEntry();
        }
        if (taken.replace(report.getAddress(), nanos) != null) {
            return true;
        }
        // After a change of master, those who had the places get time to be reported.
        boolean mustWait = report.getRefused() && nanos - firstReportAt.getAsLong() < EXPIRY_NANOS;
        if (mustWait || taken.size() == limit) {
            return false;
        }
        if (placeCount < MAX_PLACES) {
            taken.put(report.getAddress(), nanos);
            placeCount++;
        }
        return true;
    }

    @Override
    public void everySecond() {
        long nanos = now.getAsLong();
        places.values().forEach(taken -> taken.values().removeIf(at -> nanos - at > EXPIRY_NANOS));
        places.values().removeIf(Map::isEmpty);
        placeCount = places.values().stream().mapToInt(Map::size).sum();
    }
}
