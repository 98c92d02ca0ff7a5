package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts instances down before their worker does, in reverse boot order and each with its own timeout. Otherwise systemd
 * would end their processes, which is a power cut for a virtual machine. The reconcilers keep running, and report the
 * instances as stopped. They restart no instance once the node has announced its shutdown.
 *
 * @param engines returns the engine of an instance
 */
public record HostShutdown(
        DesiredState desired,
        Function<InstanceItem, InstanceEngine> engines,
        InstanceMarks marks,
        RunRecords runs,
        TaskRunner tasks,
        Clock clock) {

    /** For the instances of one boot order. Those that hang must not take the time of the database that follows. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** An instance that asks for more is killed then, so that its volumes are closed before their last replication. */
    private static final int MAX_SHUTDOWN_SECONDS = 240;

    private static final Logger LOG = LoggerFactory.getLogger(HostShutdown.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Returns whether systemd is powering off or rebooting this machine. */
    public static boolean isInProgress() {
        try {
            return Files.isDirectory(Path.of("/run/systemd/system"))
                    && new HostPrograms("/usr/bin:/bin")
                            .output("systemctl", "show", "--property=SystemState", "--value")
                            .equals("stopping");
        } catch (IOException e) {
            LOG.warn("cannot tell whether this machine is shutting down: {}", e.getMessage());
            return false;
        }
    }

    /**
     * Shuts down those without a boot order, then the others in reverse order. Blocks.
     *
     * @return a sentence for each instance that may still run
     */
    public List<String> run() {
        Map<String, String> failures = new ConcurrentHashMap<>();
        NavigableMap<Integer, List<InstanceItem>> groups =
                desired.withPrefix(InstanceReconciler.PREFIX).items().values().stream()
                        .map(Item::getInstance)
                        .collect(Collectors.groupingBy(
                                one -> one.getBootOrder() == 0 ? Integer.MAX_VALUE : one.getBootOrder(),
                                TreeMap::new,
                                Collectors.toList()));
        for (List<InstanceItem> group : groups.descendingMap().values()) {
            long start = clock.nanos();
            CountDownLatch stopping = new CountDownLatch(group.size());
            for (InstanceItem one : group) {
                failures.put(
                        one.getId(),
                        failure(one, "Its engine did not stop it within %d minutes.".formatted(TIMEOUT.toMinutes())));
                tasks.executeHeavy(() -> {
                    try {
                        stop(one, start);
                        failures.remove(one.getId());
                    } catch (InstanceException e) {
                        LOG.warn("cannot shut down instance {}: {}", one.getName(), e.getMessage());
                        failures.put(one.getId(), failure(one, String.valueOf(e.getMessage())));
                    } finally {
                        stopping.countDown();
                    }
                });
            }
            while (stopping.getCount() > 0 && hasTime(start)) {
                TaskRunner.pause(POLL_INTERVAL);
            }
        }
        return failures.values().stream().sorted().toList();
    }

    private static String failure(InstanceItem instance, String why) {
        return "Instance '%s' was not shut down. %s".formatted(instance.getName(), why);
    }

    private boolean hasTime(long start) {
        return clock.since(start).compareTo(TIMEOUT) < 0;
    }

    /** A migration holds the lock until the masters have aborted it. */
    private void stop(InstanceItem instance, long start) throws InstanceException {
        while (!marks.tryLock(instance.getId())) {
            if (!hasTime(start)) {
                throw new InstanceException("A migration, or a stop that had begun earlier, did not end in time.");
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
        try {
            InstanceEngine engine = engines.apply(instance);
            if (isRunning(engine, instance)) {
                LOG.info("shutting down instance {} before this machine", instance.getName());
                runs.shutDown(instance.getId());
                engine.stop(instance.getId(), Math.min(instance.getShutdownSeconds(), MAX_SHUTDOWN_SECONDS));
                if (isRunning(engine, instance)) {
                    throw new InstanceException("Its engine has not stopped it.");
                }
            }
        } finally {
            marks.unlock(instance.getId());
        }
    }

    private static boolean isRunning(InstanceEngine engine, InstanceItem instance) throws InstanceException {
        return Optional.ofNullable(engine.containers().get(instance.getId()))
                .filter(InstanceEngine.Container::running)
                .isPresent();
    }
}
