package dev.covey.agent.guests.watchdog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file through which the agent passes lease deadlines to the watchdog script. It holds a version number and one
 * line per container, and is replaced atomically.
 *
 * @param number increases with each change
 * @param containers by instance
 */
record WatchdogFeed(long number, Map<String, Container> containers) {

    private static final long HUNDREDTH = Duration.ofMillis(10).toNanos();

    /**
     * A watched container.
     *
     * @param until the lease deadline in nanoseconds since boot
     */
    record Container(String id, long until) {}

    /** Copies the map. */
    WatchdogFeed {
        containers = Map.copyOf(containers);
    }

    /** Reads the file; returns an empty feed if it is missing. */
    static WatchdogFeed read(Path file) throws IOException {
        Map<String, Container> containers = new HashMap<>();
        if (!Files.exists(file)) {
            return new WatchdogFeed(0, containers);
        }
        List<String> lines = Files.readAllLines(file);
        for (String line : lines.subList(1, lines.size())) {
            String[] parts = line.split(" ", -1);
            long until = Long.parseLong(parts[0]) * HUNDREDTH;
            containers.put(parts[3], new Container(parts[2], until));
        }
        return new WatchdogFeed(Long.parseLong(lines.getFirst()), containers);
    }

    /**
     * Replaces the file.
     *
     * @param grace the time between asking a container to stop and killing it
     */
    void write(Path file, Duration grace) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(Long.toString(number));
        new TreeMap<>(containers).forEach((instance, container) -> {
            long stop = container.until() / HUNDREDTH;
            long kill = stop == 0 ? 0 : stop + grace.toNanos() / HUNDREDTH;
            lines.add(stop + " " + kill + " " + container.id() + " " + instance);
        });
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.write(next, lines);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
