package dev.covey.master.wiring;

import dev.covey.runtime.task.StepLoop;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Steps machines when a test says so. */
final class ManualStepScheduler implements StepScheduler {
    private final Map<String, StepLoop.Step> machines = new LinkedHashMap<>();

    @Override
    public StepHandle start(String name, StepLoop.Step machine) {
        machines.put(name, machine);
        return new StepHandle() {
            @Override
            public void wake() {}

            @Override
            public void close() {
                machines.remove(name);
            }
        };
    }

    /** The names of those that have not ended. */
    Set<String> names() {
        return Set.copyOf(machines.keySet());
    }

    /** Steps all until none has anything to do at this moment. */
    void settle(long nanos) {
        boolean busy = true;
        for (int i = 0; i < 200 && busy; i++) {
            busy = false;
            for (StepLoop.Step machine : List.copyOf(machines.values())) {
                busy |= machine.step(nanos).compareTo(Duration.ofMillis(1)) < 0;
            }
        }
    }
}
