package dev.covey.master.platform.metrics;

import java.time.Duration;
import java.util.Optional;

/** A cluster without workers: nobody is ever heard from. */
public final class NoHeartbeats implements NodeLiveness {

    @Override
    public long since() {
        return 0;
    }

    @Override
    public Optional<Long> lastHeard(String node) {
        return Optional.empty();
    }

    @Override
    public Optional<Long> lastTwoWayContact(String node) {
        return Optional.empty();
    }

    @Override
    public Optional<Duration> clockOffset(String node) {
        return Optional.empty();
    }
}
