package dev.covey.simulation.trace;

import dev.covey.simulation.time.VirtualTimeScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The lines, in order. For one thread. */
public final class SimulationTrace {

    private final VirtualTimeScheduler scheduler;
    private final List<String> lines = new ArrayList<>();

    /** Nothing has happened yet. */
    public SimulationTrace(VirtualTimeScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Adds a line. */
    public void say(String who, String what) {
        Duration now = Duration.ofNanos(scheduler.now());
        String at = "T+%d.%03ds".formatted(now.toSeconds(), now.toMillisPart());
        lines.add("%-10s %s: %s".formatted(at, who, what));
    }

    /** All lines so far. */
    public List<String> lines() {
        return List.copyOf(lines);
    }
}
