package dev.covey.simulation.time;

import dev.covey.master.wiring.StepScheduler;
import dev.covey.runtime.task.StepLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A process on a machine: steps its machines, can be frozen, and takes everything along when it ends. For one thread.
 */
public final class SimulatedProcess implements StepScheduler {

    /** How long a woken thread takes to run; also the least pause between two steps. */
    private static final Duration TICK = Duration.ofNanos(100_000);

    private static final Duration AFTER_FAULT = Duration.ofSeconds(1);

    private final VirtualTimeScheduler scheduler;
    private final String name;
    private final NodeClock clock;
    private final Consumer<Throwable> faults;
    private final List<Runnable> held = new ArrayList<>();
    private boolean frozen;
    private boolean ended;

    /**
     * A running process.
     *
     * @param name of its machine: decides who goes first at one moment
     * @param faults is told of what a step threw, which must not happen
     */
    public SimulatedProcess(VirtualTimeScheduler scheduler, String name, NodeClock clock, Consumer<Throwable> faults) {
        this.scheduler = scheduler;
        this.name = name;
        this.clock = clock;
        this.faults = faults;
    }

    /** Does something after a delay, unless the process has ended by then. */
    public void later(Duration delay, Runnable what) {
        later(delay, "", what);
    }

    /**
     * As {@link #later(Duration, Runnable)}.
     *
     * @param rank of what this process has to do at one moment, the lesser rank goes first
     */
    public void later(Duration delay, String rank, Runnable what) {
        scheduler.after(delay, name + rank, () -> enter(what));
    }

    /** Does something now, or when the process is thawed; never once it has ended. */
    public void enter(Runnable what) {
        if (frozen && !ended) {
            held.add(what);
        } else if (!ended) {
            try {
                what.run();
            } catch (RuntimeException | AssertionError e) {
                faults.accept(e);
            }
        }
    }

    @Override
    public StepHandle start(String machine, StepLoop.Step step) {
        Stepper stepper = new Stepper(step);
        stepper.wake();
        return stepper;
    }

    /** From now on nothing happens in it, while time goes on. */
    public void freeze() {
        frozen = true;
    }

    /** It goes on, first with what it was about to do. */
    public void thaw() {
        frozen = false;
        List<Runnable> now = List.copyOf(held);
        held.clear();
        now.forEach(what -> later(Duration.ZERO, what));
    }

    /** Ends it at once, without a word. */
    public void end() {
        ended = true;
        held.clear();
    }

    /** Whether it has not ended; a frozen process is alive. */
    public boolean isAlive() {
        return !ended;
    }

    /** Whether it is alive and not frozen. */
    public boolean isRunning() {
        return !ended && !frozen;
    }

    private final class Stepper implements StepHandle {
        private final StepLoop.Step step;
        private long due = Long.MAX_VALUE;
        private boolean closed;

        Stepper(StepLoop.Step step) {
            this.step = step;
        }

        @Override
        public void wake() {
            plan(TICK);
        }

        @Override
        public void close() {
            closed = true;
        }

        private void plan(Duration pause) {
            Duration truly = clock.truly(pause);
            long at = scheduler.now() + truly.toNanos();
            if (!closed && at < due) {
                due = at;
                later(truly, () -> fire(at));
            }
        }

        private void fire(long at) {
            if (closed || at != due) {
                return;
            }
            due = Long.MAX_VALUE;
            Duration pause = AFTER_FAULT;
            try {
                pause = step.step(clock.nanos());
            } finally {
                plan(pause.compareTo(TICK) < 0 ? TICK : pause);
            }
        }
    }
}
