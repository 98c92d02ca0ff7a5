package dev.covey.simulation.time;

import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** The two clocks of a machine. The wall clock can be stepped; the other is never comparable. */
public final class NodeClock implements Clock {

    /** The time of day at which every simulation begins. */
    public static final Instant BEGINNING = Instant.parse("2030-01-01T00:00:00Z");

    private static final long MAX_AGE = Duration.ofDays(30).toNanos();

    private final VirtualTimeScheduler scheduler;
    private final long age;
    private Duration step = Duration.ZERO;
    private double rate = 1;
    private long base;
    private long since;

    /** The clocks of a machine that was switched on some time before the beginning. */
    public NodeClock(VirtualTimeScheduler scheduler, String machine) {
        this.scheduler = scheduler;
        this.age = Math.floorMod(machine.hashCode() * 1_000_003L, MAX_AGE);
    }

    @Override
    public long nanos() {
        return base + scaled(scheduler.now() - since) + age;
    }

    @Override
    public Instant instant() {
        return BEGINNING.plusNanos(scheduler.now()).plus(step);
    }

    private long scaled(long time) {
        return rate == 1 ? time : (long) (time * rate);
    }

    /** Has the other clock run faster, or slower, than true time from now on. */
    public void run(double newRate) {
        base += scaled(scheduler.now() - since);
        since = scheduler.now();
        rate = newRate;
    }

    /** How long something truly takes that this clock measures. */
    public Duration truly(Duration measured) {
        return rate == 1 ? measured : Duration.ofNanos((long) (measured.toNanos() / rate));
    }

    /** Steps the wall clock, on top of the steps before. */
    public void step(Duration by) {
        step = step.plus(by);
    }

    /** Sets both right. */
    public void right() {
        step = Duration.ZERO;
        run(1);
    }
}
