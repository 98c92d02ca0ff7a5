package dev.covey.agent.vpn.meter;

import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.Online;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the metrics of inbounds that the agent sends with each heartbeat. One thread updates it; any thread may read
 * it.
 */
public final class InboundLoads {

    private static final long ONLINE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int MAX_NUMBERS = 10_000;

    private final Map<String, Map<Long, Long>> lastSeen = new TreeMap<>();
    private Optional<TrafficReading> before = Optional.empty();
    private long beforeAt;
    private volatile Metrics metrics = Metrics.getDefaultInstance();

    /** Returns the metrics for the next heartbeat. */
    public Metrics metrics() {
        return metrics;
    }

    /**
     * Updates the metrics from new readings.
     *
     * @param now monotonic nanoseconds
     */
    public void update(Optional<TrafficReading> reading, long now) {
        Metrics.Builder next = Metrics.newBuilder();
        reading.ifPresent(present -> addInbounds(next, present, now));
        before = reading;
        beforeAt = now;
        metrics = next.build();
    }

    private void addInbounds(Metrics.Builder to, TrafficReading reading, long now) {
        lastSeen.keySet().retainAll(reading.inbounds().keySet());
        double seconds = (now - beforeAt) / NANOS_PER_SECOND;
        reading.inbounds().forEach((id, load) -> {
            Map<Long, Long> users = lastSeen.computeIfAbsent(id, _ -> new HashMap<>());
            load.users().forEach(user -> users.put(AccountNumbers.user(user), now));
            users.values().removeIf(seen -> now - seen > ONLINE_NANOS);
            Online.Builder online = Online.newBuilder()
                    .setInbound(id)
                    .setUsers(users.size())
                    .setBytesPerSecond(rate(reading, id, seconds));
            users.keySet().stream().limit(MAX_NUMBERS).forEach(online::addUserNumbers);
            to.addOnline(online);
        });
    }

    private long rate(TrafficReading reading, String inbound, double seconds) {
        TrafficReading.Load load = reading.inbounds().get(inbound);
        TrafficReading.Load then = before.filter(b -> b.core().equals(reading.core()))
                .map(b -> b.inbounds().get(inbound))
                .orElse(null);
        if (load == null || then == null || seconds <= 0) {
            return 0;
        }
        return Math.max(0, Math.round((load.bytes() - then.bytes()) / seconds));
    }
}
