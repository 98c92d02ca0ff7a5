package dev.covey.agent.platform.health;

import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.task.StepLoop;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects periods in which this process did not run. A step that runs late reveals such a pause and its length. The
 * detector reports a pause for ten minutes. During that time only a pause that is twice as long replaces the report, so
 * that a busy machine causes few events. One thread steps it; any thread may read it.
 */
final class PauseDetector implements StepLoop.Step {

    static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private final Duration threshold;
    private final Supplier<CpuTimes> counters;
    private @Nullable CpuTimes previous;
    private long previousAt;
    private long readAt;
    private long reportedAt;
    private Duration reported = Duration.ZERO;
    private volatile Optional<HostAlert> alert = Optional.empty();

    PauseDetector(Duration threshold, Supplier<CpuTimes> counters) {
        this.threshold = threshold;
        this.counters = counters;
        // The first reading loads classes, which must not count as a pause.
        CpuTimes _ = counters.get();
    }

    @Override
    public Duration step(long now) {
        if (now - reportedAt > RETENTION.toNanos()) {
            reported = Duration.ZERO;
            alert = Optional.empty();
        }

        Duration pause = Duration.ofNanos(now - previousAt).minus(INTERVAL);
        boolean notable = pause.compareTo(threshold) >= 0 && pause.compareTo(reported.multipliedBy(2)) >= 0;
        // Reading the counters is most of what a step costs.
        boolean due = previous == null || notable || now - readAt >= threshold.toNanos();
        previousAt = now;
        if (!due) {
            return INTERVAL;
        }
        CpuTimes current = counters.get();
        if (previous != null && notable) {
            String text = String.format(
                    Locale.ROOT,
                    "This machine paused for %.1f s (%s).",
                    pause.toMillis() / 1000.0,
                    current.explain(previous, pause));
            alert = Optional.of(new HostAlert(HostAlert.Cause.MACHINE_PAUSED, text));
            reported = pause;
            reportedAt = now;
        }
        previous = current;
        readAt = now;
        return INTERVAL;
    }

    Optional<HostAlert> alert() {
        return alert;
    }
}
