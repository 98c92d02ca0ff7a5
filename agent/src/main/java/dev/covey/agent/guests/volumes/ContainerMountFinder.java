package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.MountedXfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the file systems of the volumes that containers have open. The worker keeps no mount of its own
 * ({@link VolumeMounts}), so the way leads through a container's process. For one thread, except for
 * {@link #openRecent}.
 */
final class ContainerMountFinder {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerMountFinder.class);
    private static final Path PROCESSES = Path.of("/proc");
    private static final Path BLOCK_DEVICES = Path.of("/sys/block");
    private static final int MAX_ATTRIBUTE_BYTES = 4096;
    private static final int MAX_TABLE_BYTES = 4 << 20;
    private static final Duration RECENT = Duration.ofSeconds(2);
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** The loop devices as MAJOR:MINOR, by the last name of their files, which is unique for a copy. */
    private final Map<String, String> devices = new HashMap<>();

    /** Where each loop device was last seen mounted. */
    private final Map<String, Path> mounts = new HashMap<>();

    private boolean searched;
    private OptionalLong refreshedAt = OptionalLong.empty();

    /** Begins a round of {@link #open}, which searches the processes once at most. */
    void refresh() {
        searched = false;
        devices.clear();
        for (String name : names(BLOCK_DEVICES, "loop\\d+")) {
            String file = read(BLOCK_DEVICES.resolve(name, "loop", "backing_file"), MAX_ATTRIBUTE_BYTES);
            if (!file.isEmpty()) {
                devices.put(
                        file.substring(file.lastIndexOf('/') + 1),
                        read(BLOCK_DEVICES.resolve(name, "dev"), MAX_ATTRIBUTE_BYTES));
            }
        }
    }

    /** Returns the file system on a disk, which the caller must close; empty if no container has it. */
    Optional<MountedXfs> open(Path disk) throws IOException {
        String device = devices.get(String.valueOf(disk.toRealPath().getFileName()));
        if (device == null) {
            return Optional.empty();
        }
        Optional<MountedXfs> known = openKnown(device);
        if (known.isPresent() || searched) {
            return known;
        }
        search();
        return openKnown(device);
    }

    /** Like {@link #open}, in rounds of its own. It may miss a container that has just started. */
    synchronized Optional<MountedXfs> openRecent(Path disk, long now) throws IOException {
        if (refreshedAt.isEmpty() || now - refreshedAt.getAsLong() >= RECENT.toNanos()) {
            refreshedAt = OptionalLong.of(now);
            refresh();
        }
        return open(disk);
    }

    private Optional<MountedXfs> openKnown(String device) {
        Path directory = mounts.get(device);
        try {
            return directory == null ? Optional.empty() : Optional.of(new MountedXfs(directory, device));
        } catch (IOException e) {
            LOG.debug("{} is no longer mounted at {}: {}", device, directory, e.getMessage());
            return Optional.empty();
        }
    }

    private void search() {
        searched = true;
        mounts.clear();
        Set<List<Object>> views = new HashSet<>();
        for (String id : names(PROCESSES, "\\d+")) {
            Path process = PROCESSES.resolve(id);
            try {
                // A process sees the mounts of its namespace that are below its root.
                Object root = Files.readAttributes(process.resolve("root"), BasicFileAttributes.class)
                        .fileKey();
                if (views.add(List.of(Files.readSymbolicLink(process.resolve("ns", "mnt")), root))) {
                    read(process.resolve("mountinfo"), MAX_TABLE_BYTES).lines().forEach(line -> note(process, line));
                }
            } catch (IOException e) {
                LOG.trace("cannot examine process {}", id, e);
            }
        }
    }

    /** Takes a line of proc_pid_mountinfo(5). An open directory would keep the worker from ending its own mount. */
    private void note(Path process, String line) {
        String[] fields = line.split(" ", -1);
        if (fields.length < 6 || !devices.containsValue(fields[2]) || fields[4].matches(".*/mounts/[0-9a-f-]{36}")) {
            return;
        }
        String point = ESCAPE.matcher(fields[4])
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
        if (fields[5].startsWith("rw") || !mounts.containsKey(fields[2])) {
            mounts.put(fields[2], Path.of(process + "/root" + point));
        }
    }

    private static List<String> names(Path directory, String pattern) {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                .filter(Pattern.compile(pattern).asMatchPredicate())
                .sorted()
                .toList();
    }

    private static String read(Path file, int maxBytes) {
        return KernelFiles.read(file, maxBytes).strip();
    }
}
