package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.watchdog.FreezeGuard;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Pauses containers with the kernel's freezer. The engines can pause them too, but nothing would end that pause if the
 * agent died meanwhile. Thread-safe; calls block.
 */
final class ContainerPauses {
    /** A process stops only after the system call that it is in, such as a sync. */
    private static final Duration FREEZE_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final Set<String> paused = ConcurrentHashMap.newKeySet();
    private final Clock clock;

    ContainerPauses(Clock clock) {
        this.clock = clock;
    }

    /**
     * Runs work while no process of an instance runs, and throws if one may have.
     *
     * @param container the engine's id of the instance's container
     */
    void during(String instance, String container, TaskRunner tasks, ChangeTracker.DiskWork work) throws IOException {
        ControlGroups.Freezer freezer = new ControlGroups(Path.of("/sys/fs/cgroup")).freezer(container);
        while (!paused.add(instance)) {
            awaitEnd(instance);
        }
        try (FreezeGuard _ =
                FreezeGuard.start(HostPrograms.system(), List.of(), List.of(freezer.thawCommand()), tasks)) {
            try {
                freeze(freezer);
                work.run();
                if (!freezer.isFrozen()) {
                    throw new IOException(
                            "The container did not stay paused, because it was stopped or Covey stalled.");
                }
            } finally {
                freezer.thaw();
            }
        } finally {
            paused.remove(instance);
        }
    }

    private void freeze(ControlGroups.Freezer freezer) throws IOException {
        long start = clock.nanos();
        while (!freezer.freeze()) {
            if (clock.since(start).compareTo(FREEZE_TIMEOUT) > 0) {
                throw new IOException("The container did not pause within %d s.".formatted(FREEZE_TIMEOUT.toSeconds()));
            }
            waitBriefly();
        }
    }

    /** Waits until an instance is not paused. */
    void awaitEnd(String instance) throws InterruptedIOException {
        while (paused.contains(instance)) {
            waitBriefly();
        }
    }

    private static void waitBriefly() throws InterruptedIOException {
        TaskRunner.pause(POLL_INTERVAL);
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("This worker is shutting down.");
        }
    }
}
