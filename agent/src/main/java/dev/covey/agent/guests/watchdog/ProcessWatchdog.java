package dev.covey.agent.guests.watchdog;

import dev.covey.agent.guests.watchdog.WatchdogFeed.Container;
import dev.covey.model.ShellWords;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.SingletonTimeouts;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the singleton watchdog as a shell script in a separate process. The process exists only while it has containers
 * to watch, outlives the agent, and stops the containers if it is terminated.
 */
public final class ProcessWatchdog implements SingletonWatchdog {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessWatchdog.class);

    /** The script reports five times a second; an older report means that it has exited or hangs. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    /** Detaches the script from this process and its session, so stopping the agent does not stop it. */
    static final List<String> DETACHED = List.of("/bin/sh", "-c", "setsid \"$@\" &", "covey-watchdog");

    private static final Duration STARTED_WITHIN = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Path directory;
    private final Path home;
    private final LongSupplier clock;
    private final List<String> launcher;
    private final List<String> standIn;
    private boolean introduced;
    private final Map<String, Long> until = new HashMap<>();
    private final Map<String, String> watched = new HashMap<>();
    private long number;

    /** The feed version that the script read last, and when. */
    private record Seen(long number, long at) {}

    /**
     * Resumes from the feed that a previous agent wrote.
     *
     * @param directory on a tmpfs, so that a failing disk cannot delay it
     * @param home the node's data directory; nothing may run once it is gone
     * @param clock nanoseconds since boot, as in /proc/uptime
     * @param launcher the command prefix for a process that outlives this one and its service
     * @param standIn the command that renews the leases if this process dies; it gets {@code directory} as a further
     *     argument
     */
    public ProcessWatchdog(Path directory, Path home, LongSupplier clock, List<String> launcher, List<String> standIn)
            throws IOException {
        this.standIn = List.copyOf(standIn);
        this.directory = directory;
        this.home = home;
        this.clock = clock;
        this.launcher = List.copyOf(launcher);
        WatchdogFeed before = WatchdogFeed.read(directory.resolve("feed"));
        this.number = before.number();
        before.containers().forEach((instance, container) -> {
            watched.put(instance, container.id());
            until.put(instance, container.until());
        });
    }

    /**
     * Creates the watchdog for a node on this machine.
     *
     * @param node the node's id
     */
    public static ProcessWatchdog of(String node, Path home, LongSupplier clock, List<String> standIn)
            throws IOException {
        Path memory = Path.of(Files.isWritable(Path.of("/run")) ? "/run/covey" : "/dev/shm/covey");
        // systemd kills a service's leftover processes, so the watchdog gets its own unit.
        List<String> launcher = Files.isDirectory(Path.of("/run/systemd/system"))
                ? Stream.concat(
                                Stream.of("systemd-run", "--quiet", "--collect", "--unit=covey-watchdog-" + node),
                                DetachedCommand.shutdownOrder().stream())
                        .toList()
                : DETACHED;
        return new ProcessWatchdog(memory.resolve(node), home, clock, launcher, standIn);
    }

    @Override
    public boolean isAvailable() {
        return Files.isReadable(Path.of("/proc/uptime")) && Files.isExecutable(Path.of("/bin/sh"));
    }

    @Override
    public synchronized Map<String, Long> leaseDeadlines() {
        return Map.copyOf(until);
    }

    @Override
    public synchronized boolean updateLeases(Map<String, Long> now) {
        until.clear();
        until.putAll(now);
        if (!watched.isEmpty()) {
            try {
                write();
            } catch (IOException e) {
                LOG.error("cannot pass the leases to the watchdog; it will stop the singletons", e);
                return false;
            }
        }
        return true;
    }

    /** Tells the script which process is the agent, and what to start if that dies. */
    private void introduce() throws IOException {
        String command = Stream.concat(standIn.stream(), Stream.of(directory.toString()))
                .map(ShellWords::quote)
                .collect(Collectors.joining(" "));
        Files.writeString(directory.resolve("stand-in"), "exec " + command + "\n");
        Files.writeString(directory.resolve("agent"), ProcessHandle.current().pid() + "\n");
        introduced = true;
    }

    private long write() throws IOException {
        if (!introduced || !Files.exists(directory.resolve("agent"))) {
            introduce();
        }
        Map<String, Container> containers = new HashMap<>();
        watched.forEach(
                (instance, id) -> containers.put(instance, new Container(id, until.getOrDefault(instance, 0L))));
        new WatchdogFeed(++number, containers).write(directory.resolve("feed"), SingletonTimeouts.KILL_DELAY);
        return number;
    }

    @Override
    public void watch(String instance, String container) throws IOException {
        long due;
        synchronized (this) {
            if (container.equals(watched.get(instance))) {
                due = 0;
            } else {
                Files.createDirectories(directory);
                watched.put(instance, container);
                due = write();
            }
        }
        if (!hasSeen(due)) {
            await(due);
        }
    }

    private void await(long due) throws IOException {
        long since = clock.getAsLong();
        boolean started = false;
        while (!hasSeen(due)) {
            if (!started && !hasSeen(0)) {
                start();
                started = true;
            }
            if (clock.getAsLong() - since > STARTED_WITHIN.toNanos()) {
                throw new IOException("its process is not running");
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
    }

    private boolean hasSeen(long due) throws IOException {
        Seen seen = seen();
        return seen.number() >= due && clock.getAsLong() - seen.at() < FRESH.toNanos();
    }

    /** Tolerates a partly written file. */
    private Seen seen() throws IOException {
        Path file = directory.resolve("seen");
        String text = Files.exists(file) ? Files.readString(file) : "";
        if (!text.matches("[0-9]{1,18} [0-9]{1,12}\n")) {
            return new Seen(-1, 0);
        }
        String[] parts = text.strip().split(" ", -1);
        return new Seen(
                Long.parseLong(parts[0]),
                Duration.ofMillis(Long.parseLong(parts[1]) * 10).toNanos());
    }

    private void start() throws IOException {
        Path script = directory.resolve("watchdog.sh");
        try (InputStream in = ProcessWatchdog.class.getResourceAsStream("watchdog.sh")) {
            if (in == null) {
                throw new IOException("the installation is damaged: watchdog.sh is missing");
            }
            Files.copy(in, script, StandardCopyOption.REPLACE_EXISTING);
        }
        List<String> command = Stream.concat(
                        launcher.stream(),
                        Stream.of("/bin/sh", script.toString(), directory.toString(), home.toString()))
                .toList();
        LOG.info("starting the singleton watchdog: {}", command);
        ExternalProgram.of(command)
                .inputFrom(Path.of("/dev/null"))
                .outputTo(Redirect.DISCARD)
                .startService();
    }

    @Override
    public synchronized void unwatch(Set<String> instances) throws IOException {
        if (!watched.keySet().removeAll(instances)) {
            return;
        }
        if (watched.isEmpty()) {
            Files.deleteIfExists(directory.resolve("feed")); // the script then exits
        } else {
            write();
        }
    }
}
