package dev.covey.agent.guests.watchdog;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** A watchdog that remembers what it was told, and ends nothing. */
public final class FakeWatchdog implements SingletonWatchdog {

    /** Containers by instance. */
    public final Map<String, String> tied = new HashMap<>();

    /** Until when they may run. */
    public final Map<String, Long> until = new HashMap<>();

    /** Whether it does not work. */
    public boolean broken;

    @Override
    public boolean isAvailable() {
        return !broken;
    }

    @Override
    public Map<String, Long> leaseDeadlines() {
        return Map.copyOf(until);
    }

    @Override
    public boolean updateLeases(Map<String, Long> now) {
        if (broken) {
            return false;
        }
        until.clear();
        until.putAll(now);
        return true;
    }

    @Override
    public void watch(String instance, String container) throws IOException {
        if (broken) {
            throw new IOException("it is broken");
        }
        tied.put(instance, container);
    }

    @Override
    public void unwatch(Set<String> instances) {
        tied.keySet().removeAll(instances);
    }
}
