package dev.covey.agent.platform.host;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Reads containers' CPU and memory usage from {@code cgroups(7)}, version 1 or 2. It relies on every engine naming a
 * container's group after its id. Not thread-safe.
 */
public final class ControlGroups {

    private static final int MAX_DEPTH = 5;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long QUOTA_PERIOD_NANOS = 100_000_000;
    private static final int MAX_THREADS = 256;

    /** Version 1 shows a missing limit as a number close to the largest. */
    private static final long UNLIMITED_BYTES = 1L << 60;

    private final Path root;
    private final Map<String, Path> groups = new HashMap<>();

    /**
     * Creates a reader.
     *
     * @param root usually {@code /sys/fs/cgroup}
     */
    public ControlGroups(Path root) {
        this.root = root;
    }

    /**
     * A container's resource usage.
     *
     * @param cpuNanos CPU time since it started
     * @param memoryBytes in use now, without idle cache, as the engines count it
     */
    public record Usage(long cpuNanos, long memoryBytes) {}

    /** Returns a running container's usage; empty if it cannot be read. */
    public Optional<Usage> read(String container) {
        try {
            if (Files.exists(root.resolve("cgroup.controllers"))) {
                Path group = group(root, container);
                Path memory = group.resolve("memory.current"); // the controller may be off
                return Optional.of(new Usage(
                        cpuMicros(group) * NANOS_PER_MICRO,
                        Files.exists(memory) ? withoutIdleCache(memory, "inactive_file") : 0));
            }
            return Optional.of(new Usage(
                    number(group(root.resolve("cpuacct"), container).resolve("cpuacct.usage")),
                    withoutIdleCache(
                            group(root.resolve("memory"), container).resolve("memory.usage_in_bytes"),
                            "total_inactive_file")));
        } catch (IOException e) {
            forget(container);
            return Optional.empty();
        }
    }

    private static long withoutIdleCache(Path usage, String... counters) throws IOException {
        String stat = "\n" + KernelFiles.read(usage.resolveSibling("memory.stat"));
        long cache = Stream.of(counters)
                .mapToLong(
                        name -> KernelFiles.numberAfter(stat, "\n" + name + " ").orElse(0))
                .sum();
        return Math.max(0, number(usage) - cache);
    }

    /**
     * Returns the lowest value of a {@link #sharedMemoryLimit} that kills nothing. Version 2 also counts the kernel's
     * memory, and kills to reach a limit; version 1 refuses it, so this is 0 there.
     */
    public static long lowestHarmlessLimit(Path limit) {
        try {
            return withoutIdleCache(
                    limit.resolveSibling("memory.current"), "active_file", "inactive_file", "slab_reclaimable");
        } catch (IOException e) {
            return 0;
        }
    }

    /**
     * How long a container has waited for a CPU since it was started.
     *
     * @param throttledNanos because it had used up its quota
     * @param pressureNanos for any reason (PSI, "some"); empty if the kernel does not count it per group
     */
    public record CpuWait(long throttledNanos, OptionalLong pressureNanos) {}

    /** Returns how long a container has waited; counters that are missing count as no wait. */
    public CpuWait cpuWait(String container) {
        String stat = cpuFile(container, "cpu.stat");
        long nanos = KernelFiles.numberAfter(stat, "throttled_usec ").orElse(0) * NANOS_PER_MICRO
                + KernelFiles.numberAfter(stat, "throttled_time ").orElse(0);
        // The kernel sums throttled time over all CPUs; the throttled periods bound the real time.
        long periods = KernelFiles.numberAfter(stat, "nr_throttled ").orElse(0);
        return new CpuWait(
                Math.min(nanos, periods * QUOTA_PERIOD_NANOS),
                KernelFiles.numberAfter(cpuFile(container, "cpu.pressure"), "total=").stream()
                        .map(micros -> micros * NANOS_PER_MICRO)
                        .findFirst());
    }

    /** Returns the ids of a container's threads, up to a bound. */
    public List<String> threads(String container) {
        return members("cpu", container, Files.exists(root.resolve("cgroup.controllers")) ? "cgroup.threads" : "tasks");
    }

    /** crun and a container's own systemd move all processes into subgroups, of which it may create any number. */
    private List<String> members(String controller, String container, String list) {
        List<Path> seen = new ArrayList<>();
        try {
            seen.add(group(hierarchy(controller), container));
        } catch (IOException e) {
            return List.of();
        }
        List<String> members = new ArrayList<>();
        for (int i = 0; i < Math.min(seen.size(), MAX_THREADS) && members.size() < MAX_THREADS; i++) {
            String own = KernelFiles.read(seen.get(i).resolve(list));
            own.lines().limit(MAX_THREADS - (long) members.size()).forEach(members::add);
            if (own.isEmpty()) {
                Stream.of(Objects.requireNonNullElse(seen.get(i).toFile().listFiles(File::isDirectory), new File[0]))
                        .limit(MAX_THREADS)
                        .forEach(child -> seen.add(child.toPath()));
            }
        }
        return List.copyOf(members);
    }

    /**
     * A container's limits.
     *
     * @param cpuMillis thousandths of a processor; 0 for no limit
     * @param memoryBytes 0 for no limit
     */
    public record Limits(long cpuMillis, long memoryBytes) {}

    /** Returns a running container's limits; empty if they cannot be read. */
    public Optional<Limits> limits(String container) {
        // The quota and its period, in microseconds.
        String cpu = cpuFile(container, "cpu.max").strip()
                + cpuFile(container, "cpu.cfs_quota_us").replace('\n', ' ')
                + cpuFile(container, "cpu.cfs_period_us").strip();
        String memory = (memoryFile(container, "memory.max") + memoryFile(container, "memory.limit_in_bytes")).strip();
        if (!cpu.matches("\\S+ [1-9]\\d*") || memory.isEmpty()) {
            return Optional.empty();
        }
        String[] words = cpu.split(" ", 2);
        long quota = words[0].equals("max") ? -1 : Long.parseLong(words[0]);
        long bytes = memory.equals("max") ? UNLIMITED_BYTES : Long.parseLong(memory);
        return Optional.of(new Limits(
                quota < 0 ? 0 : quota * 1000 / Long.parseLong(words[1]), bytes >= UNLIMITED_BYTES ? 0 : bytes));
    }

    /** Returns how many processes and threads a running container may have; empty if that cannot be read. */
    public OptionalLong processLimit(String container) {
        String limit = file(hierarchy("pids"), container, "pids.max").strip();
        return limit.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(limit.equals("max") ? Long.MAX_VALUE : Long.parseLong(limit));
    }

    /** Sets how many processes and threads a running container may have. */
    public void limitProcesses(String container, long processes) throws IOException {
        for (Path each : withSubgroup(find(hierarchy("pids"), container))) {
            Files.writeString(each.resolve("pids.max"), String.valueOf(processes));
        }
    }

    /** Under systemd, crun repeats the limits in a subgroup. */
    private static List<Path> withSubgroup(Path group) {
        return Stream.of(group, group.resolve("container"))
                .filter(Files::isDirectory)
                .toList();
    }

    /** Returns how much of a container's memory is no cache that the kernel could drop. */
    public long unreclaimableBytes(String container) {
        String stat = "\n" + memoryFile(container, "memory.stat");
        return Stream.of("\nanon ", "\nrss ", "\nshmem ")
                .mapToLong(label -> KernelFiles.numberAfter(stat, label).orElse(0))
                .sum();
    }

    /** Returns the ids of a container's processes, up to a bound. */
    public List<String> processes(String container) {
        return members("memory", container, "cgroup.procs");
    }

    /** Returns the file with the memory limit of the group above a running container's, if that has this name. */
    public Optional<Path> sharedMemoryLimit(String container, String parent) {
        try {
            Path above = group(hierarchy("memory"), container).resolveSibling("");
            return Stream.of("memory.max", "memory.limit_in_bytes")
                    .map(above::resolve)
                    .filter(file -> String.valueOf(above.getFileName()).startsWith(parent) && Files.exists(file))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns how many of a running container's processes the kernel has killed for lack of memory. */
    public long oomKills(String container) {
        return KernelFiles.numberAfter(
                        memoryFile(container, "memory.events") + memoryFile(container, "memory.oom_control"),
                        "\noom_kill ")
                .orElse(0);
    }

    /** Returns whether the freezer holds all processes of a container. */
    public boolean isFrozen(String container) {
        Path freezer = hierarchy("freezer");
        return Stream.of("freezer.state", "cgroup.events")
                .flatMap(name -> file(freezer, container, name).lines())
                .anyMatch(line -> line.equals("FROZEN") || line.equals("frozen 1"));
    }

    /** Returns the name of the systemd scope that owns a running container's group; empty if the engine owns it. */
    public Optional<String> scope(String container) throws IOException {
        return Optional.of(group(hierarchy("memory"), container).getFileName().toString())
                .filter(name -> name.endsWith(".scope"));
    }

    /**
     * Sets the limits of a running container until its next start, or until systemd writes those of its scope.
     *
     * @param cpuMillis thousandths of a processor; 0 for no limit
     * @param memoryBytes not less than it uses; 0 for no limit
     */
    public void limit(String container, int cpuMillis, long memoryBytes) throws IOException {
        long periodMicros = QUOTA_PERIOD_NANOS / NANOS_PER_MICRO;
        boolean unified = Files.exists(root.resolve("cgroup.controllers"));
        String none = unified ? "max" : "-1";
        String quota = cpuMillis == 0 ? none : String.valueOf(cpuMillis * periodMicros / 1000);
        String bytes = memoryBytes == 0 ? none : String.valueOf(memoryBytes);
        if (unified) {
            for (Path each : withSubgroup(find(root, container))) {
                Files.writeString(each.resolve("cpu.max"), quota + " " + periodMicros);
                Files.writeString(each.resolve("memory.max"), bytes);
            }
            return;
        }
        Files.writeString(find(root.resolve("cpu").toRealPath(), container).resolve("cpu.cfs_quota_us"), quota);
        Path memory = find(root.resolve("memory").toRealPath(), container);
        Path withSwap = memory.resolve("memory.memsw.limit_in_bytes");
        if (Files.exists(withSwap) && (memoryBytes == 0 || number(withSwap) < 2 * memoryBytes)) {
            Files.writeString(
                    withSwap, memoryBytes == 0 ? none : String.valueOf(2 * memoryBytes)); // as the engines set it
        }
        Files.writeString(memory.resolve("memory.limit_in_bytes"), bytes);
    }

    /** Returns the freezer of a running container. */
    public Freezer freezer(String container) throws IOException {
        Path group = find(hierarchy("freezer").toRealPath(), container);
        Path state = group.resolve("freezer.state");
        return Files.exists(state)
                ? new Freezer(state, "FROZEN", "THAWED", state, "FROZEN")
                : new Freezer(group.resolve("cgroup.freeze"), "1", "0", group.resolve("cgroup.events"), "frozen 1");
    }

    /**
     * Stops and continues all processes of a group, which cannot notice or prevent that.
     *
     * @param control takes the value {@code on} or {@code off}
     * @param state has the line {@code frozen} once the last process has stopped
     */
    public record Freezer(Path control, String on, String off, Path state, String frozen) {
        /** Begins to stop the processes, and returns whether all have stopped. Repeat it until they have. */
        public boolean freeze() throws IOException {
            Files.writeString(control, on);
            return isFrozen();
        }

        /** Returns whether the group exists and all of its processes have stopped. */
        public boolean isFrozen() {
            return KernelFiles.read(state).lines().anyMatch(frozen::equals);
        }

        /** Lets the processes continue. */
        public void thaw() throws IOException {
            Files.writeString(control, off);
        }

        /** Returns a command that does what {@link #thaw} does. */
        public List<String> thawCommand() {
            return List.of("sh", "-c", "echo \"$0\" >\"$1\"", off, control.toString());
        }
    }

    /** Moves a process into a new group, unless systemd has put it into one with that name. */
    public void enter(String name, long pid) throws IOException {
        if (Files.readString(Path.of("/proc", String.valueOf(pid), "cgroup")).contains(name)) {
            return;
        }
        for (Path hierarchy : hierarchies()) {
            Path group = hierarchy.resolve(name);
            if (!Files.isDirectory(group)) {
                Files.createDirectory(group);
            }
            Files.writeString(group.resolve("cgroup.procs"), String.valueOf(pid));
        }
    }

    /** Deletes the empty group that {@link #enter} made, if there is one. */
    public void delete(String name) throws IOException {
        for (Path hierarchy : hierarchies()) {
            Files.deleteIfExists(hierarchy.resolve(name));
        }
    }

    private List<Path> hierarchies() {
        return Files.exists(root.resolve("cgroup.controllers"))
                ? List.of(root)
                : Stream.of("cpu", "cpuacct", "memory").map(root::resolve).toList();
    }

    /** Drops what is cached about a container that no longer runs. */
    public void forget(String container) {
        groups.keySet().removeIf(key -> key.endsWith(container));
    }

    private Path hierarchy(String controller) {
        return Files.exists(root.resolve("cgroup.controllers")) ? root : root.resolve(controller);
    }

    private String cpuFile(String container, String name) {
        return file(hierarchy("cpu"), container, name);
    }

    private String memoryFile(String container, String name) {
        return file(hierarchy("memory"), container, name);
    }

    private String file(Path hierarchy, String container, String name) {
        try {
            return KernelFiles.read(group(hierarchy, container).resolve(name));
        } catch (IOException e) {
            return "";
        }
    }

    private Path group(Path below, String container) throws IOException {
        String key = below + " " + container;
        Path known = groups.get(key);
        if (known == null) {
            known = find(below.toRealPath(), container);
            groups.put(key, known);
        }
        return known;
    }

    private static Path find(Path below, String container) throws IOException {
        try (Stream<Path> all =
                Files.find(below, MAX_DEPTH, (path, kind) -> kind.isDirectory() && isGroupOf(path, container))) {
            return all.findFirst().orElseThrow(() -> new IOException("no cgroup for " + container));
        } catch (UncheckedIOException e) {
            throw e.getCause(); // a group was removed during the walk
        }
    }

    /** Under systemd, the scope of the container's monitor has its id in the name too. */
    private static boolean isGroupOf(Path group, String container) {
        String name = group.getFileName().toString();
        return name.contains(container) && !name.contains("conmon");
    }

    private static long cpuMicros(Path group) throws IOException {
        return Files.readAllLines(group.resolve("cpu.stat")).stream()
                .filter(line -> line.startsWith("usage_usec "))
                .mapToLong(line -> Long.parseLong(line.substring("usage_usec ".length())))
                .findFirst()
                .orElseThrow(() -> new IOException("no usage_usec"));
    }

    private static long number(Path file) throws IOException {
        return Long.parseLong(Files.readString(file).strip());
    }
}
