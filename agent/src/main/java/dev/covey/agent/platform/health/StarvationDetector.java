package dev.covey.agent.platform.health;

import static java.time.temporal.ChronoUnit.MICROS;

import dev.covey.model.cluster.nodes.HostAlert;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Notices that this process gets too little processor time, and names the cause. A busy machine alone raises no alert:
 * the process must be throttled, lose time to the hypervisor, or wake up late again and again. One thread steps it
 * every {@link PauseDetector#INTERVAL}; any thread may read it.
 */
final class StarvationDetector {

    static final Duration WINDOW = Duration.ofSeconds(5);

    /** A starved machine also has idle moments, which must not end the alert. */
    static final Duration RETENTION = Duration.ofMinutes(5);

    private static final int WINDOWS_TO_BE_SURE = 2;
    private static final Duration LATE = Duration.ofMillis(200);

    private final Supplier<CpuTimes> times;
    private final Supplier<ResourceWaits> waits;
    private CpuTimes timesBefore;
    private ResourceWaits waitsBefore;
    private long windowAt;
    private long steppedAt;
    private int steps;
    private int lateSteps;
    private int starvedWindows;
    private long starvedAt;
    private volatile Optional<HostAlert> alert = Optional.empty();

    StarvationDetector(Supplier<CpuTimes> times, Supplier<ResourceWaits> waits, long now) {
        this.times = times;
        this.waits = waits;
        this.timesBefore = times.get();
        this.waitsBefore = waits.get();
        this.windowAt = now;
        this.steppedAt = now;
    }

    void step(long now) {
        steps++;
        lateSteps += now - steppedAt > PauseDetector.INTERVAL.plus(LATE).toNanos() ? 1 : 0;
        steppedAt = now;
        if (now - windowAt < WINDOW.toNanos()) {
            return;
        }
        CpuTimes timesNow = times.get();
        ResourceWaits waitsNow = waits.get();
        evaluate(cause(timesNow, waitsNow, Duration.ofNanos(now - windowAt)), now);
        timesBefore = timesNow;
        waitsBefore = waitsNow;
        windowAt = now;
        steps = 0;
        lateSteps = 0;
    }

    private void evaluate(Optional<String> cause, long now) {
        starvedWindows = cause.isPresent() ? starvedWindows + 1 : 0;
        if (starvedWindows >= WINDOWS_TO_BE_SURE) {
            starvedAt = now;
            alert = alert.or(() -> cause.map(text -> new HostAlert(HostAlert.Cause.CPU_STARVED, text)));
        } else if (now - starvedAt > RETENTION.toNanos()) {
            alert = Optional.empty();
        }
    }

    private Optional<String> cause(CpuTimes timesNow, ResourceWaits waitsNow, Duration window) {
        long throttled = percent(
                ResourceWaits.PERIOD.multipliedBy(waitsNow.throttledPeriods() - waitsBefore.throttledPeriods()),
                window);
        if (throttled >= 50) {
            return Optional.of("A CPU limit throttles Covey %d %% of the time.".formatted(throttled));
        }
        long stolen = timesNow.stealPercent(timesBefore);
        if (stolen >= 30) {
            return Optional.of("The hypervisor takes %d %% of the processor time (steal).".formatted(stolen));
        }
        if (lateSteps * 2 < steps) {
            return Optional.empty();
        }
        long memory = percent(Duration.of(waitsNow.memoryMicros() - waitsBefore.memoryMicros(), MICROS), window);
        if (memory >= 20) {
            return Optional.of("The machine waits for memory %d %% of the time.".formatted(memory));
        }
        long cpu = percent(Duration.of(waitsNow.cpuMicros() - waitsBefore.cpuMicros(), MICROS), window);
        return Optional.of(
                cpu >= 50
                        ? "Programs wait for a processor %d %% of the time.".formatted(cpu)
                        : "Covey runs late again and again (%s).".formatted(timesNow.explain(timesBefore, window)));
    }

    private static long percent(Duration part, Duration total) {
        return Math.min(100, part.multipliedBy(100).dividedBy(total));
    }

    Optional<HostAlert> alert() {
        return alert;
    }
}
