package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Watches the traffic counters of users who were removed from all inbounds. A counter that keeps growing reveals an
 * untracked connection. Does no I/O; thread-safe.
 */
final class RemovedUserMonitor {

    private static final int READINGS = 5;
    private static final int MAX_USERS = 10_000;

    private static final class WatchedUser {
        Bytes last;
        int readingsLeft = READINGS;

        WatchedUser(Bytes last) {
            this.last = last;
        }
    }

    private final Map<Long, WatchedUser> watched = new HashMap<>();
    private Map<Long, Bytes> lastReading = Map.of();

    /** Starts watching users who were removed from all inbounds. */
    synchronized void watch(Collection<Long> users) {
        for (Long user : users) {
            if (watched.size() < MAX_USERS) {
                watched.put(user, new WatchedUser(lastReading.getOrDefault(user, Bytes.NONE)));
            }
        }
    }

    /** Stops watching users who have access again. */
    synchronized void unwatch(Collection<Long> users) {
        watched.keySet().removeAll(users);
    }

    /**
     * Returns the watched users whose counters grew since the previous reading. The first reading after a removal is
     * only a baseline, because it includes earlier traffic.
     */
    synchronized List<Long> next(TrafficReading reading) {
        lastReading = reading.users();
        List<Long> growing = new ArrayList<>();
        watched.entrySet().removeIf(e -> {
            WatchedUser watchedUser = e.getValue();
            Bytes now = lastReading.getOrDefault(e.getKey(), Bytes.NONE);
            boolean grew = !now.equals(watchedUser.last);
            if (grew && watchedUser.readingsLeft < READINGS) {
                growing.add(e.getKey());
            }
            watchedUser.last = now;
            watchedUser.readingsLeft = grew ? READINGS - 1 : watchedUser.readingsLeft - 1;
            return watchedUser.readingsLeft <= 0;
        });
        return growing;
    }
}
