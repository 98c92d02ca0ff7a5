package dev.covey.agent.driver.xray;

import dev.covey.agent.driver.Reading;
import dev.covey.agent.driver.Reading.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Watches the traffic counters of users who were removed from all inbounds. A counter that keeps
 * growing reveals an untracked connection. Does no I/O; thread-safe.
 */
final class Pursuit {

    private static final int READINGS = 5;
    private static final int MOST = 10_000;

    private static final class Chase {
        Bytes last;
        int readingsLeft = READINGS;

        Chase(Bytes last) {
            this.last = last;
        }
    }

    private final Map<Long, Chase> chases = new HashMap<>();
    private Map<Long, Bytes> lastReading = Map.of();

    /** Starts watching users who were removed from all inbounds. */
    synchronized void begin(Collection<Long> users) {
        for (Long user : users) {
            if (chases.size() < MOST) {
                chases.put(user, new Chase(lastReading.getOrDefault(user, Bytes.NONE)));
            }
        }
    }

    /** Stops watching users who have access again. */
    synchronized void give(Collection<Long> users) {
        chases.keySet().removeAll(users);
    }

    /**
     * Returns the watched users whose counters grew since the previous reading. The first reading
     * after a removal is only a baseline, because it includes earlier traffic.
     */
    synchronized List<Long> next(Reading reading) {
        lastReading = reading.users();
        List<Long> growing = new ArrayList<>();
        chases.entrySet()
                .removeIf(
                        e -> {
                            Chase chase = e.getValue();
                            Bytes now = lastReading.getOrDefault(e.getKey(), Bytes.NONE);
                            boolean grew = !now.equals(chase.last);
                            if (grew && chase.readingsLeft < READINGS) {
                                growing.add(e.getKey());
                            }
                            chase.last = now;
                            chase.readingsLeft = grew ? READINGS - 1 : chase.readingsLeft - 1;
                            return chase.readingsLeft <= 0;
                        });
        return growing;
    }
}
