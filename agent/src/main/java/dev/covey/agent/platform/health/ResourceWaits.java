package dev.covey.agent.platform.health;

import dev.covey.agent.platform.host.KernelFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The kernel's counters of the time that this process was kept waiting. A counter that the kernel lacks is zero.
 *
 * @param throttledPeriods scheduler periods in which a CPU limit of its control groups held it back
 * @param cpuMicros time in which some task of the machine waited for a processor (PSI)
 * @param memoryMicros time in which all tasks of the machine waited for memory (PSI)
 */
record ResourceWaits(long throttledPeriods, long cpuMicros, long memoryMicros) {

    static final ResourceWaits NONE = new ResourceWaits(0, 0, 0);

    /** The default of {@code cpu.max}, which systemd, Docker and Kubernetes keep. */
    static final Duration PERIOD = Duration.ofMillis(100);

    /** Reads the counters below a root directory, which is {@code /} outside tests. */
    static ResourceWaits read(Path root) {
        String memory = KernelFiles.read(root.resolve("proc/pressure/memory"));
        return new ResourceWaits(
                cpuGroups(root)
                        .mapToLong(group -> number(KernelFiles.read(group.resolve("cpu.stat")), "nr_throttled "))
                        .sum(),
                number(KernelFiles.read(root.resolve("proc/pressure/cpu")), "total="),
                number(memory.substring(Math.max(0, memory.indexOf("full"))), "total="));
    }

    /** The limit may be on any ancestor of the process's group; see cgroups(7). */
    private static Stream<Path> cpuGroups(Path root) {
        return KernelFiles.read(root.resolve("proc/self/cgroup"))
                .lines()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3)
                .filter(fields -> fields[1].isEmpty() || ("," + fields[1] + ",").contains(",cpu,"))
                .flatMap(fields -> {
                    Path top = root.resolve(fields[1].isEmpty() ? "sys/fs/cgroup" : "sys/fs/cgroup/cpu");
                    return Stream.iterate(
                            Path.of(top.toString(), fields[2]),
                            group -> group != null && group.startsWith(top),
                            Path::getParent);
                });
    }

    private static long number(String text, String label) {
        return KernelFiles.numberAfter(text, label).orElse(0);
    }
}
