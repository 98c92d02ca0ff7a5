package dev.covey.e2e.lab;

import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** A control group, of either version, that limits the processor time of a host. */
final class ProcessorLimit {

    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final long PERIOD_MICROS = 100_000;

    private final boolean version1 = Files.exists(ROOT.resolve("cpu/cpu.cfs_quota_us"));
    private final Path group;

    ProcessorLimit(String name) {
        Path parent = version1 ? ROOT.resolve("cpu") : ROOT;
        Assumptions.assumeTrue(Files.isWritable(parent), "needs the cpu controller of cgroups");
        group = parent.resolve(name + ".cpu");
        ShellRunner.must("mkdir", group.toString());
    }

    /** Sets the limit, in cores. */
    void set(double cores) {
        long quota = Math.round(cores * PERIOD_MICROS);
        try {
            Files.writeString(group.resolve(version1 ? "cpu.cfs_quota_us" : "cpu.max"), String.valueOf(quota));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Moves a running process into the group, unless it has ended. */
    void add(String pid) {
        ShellRunner.may("sh", "-c", "echo $1 >$0/cgroup.procs", group.toString(), pid);
    }

    /** Returns the shell command that makes the group visible on a host. */
    String mountCommand() {
        return version1
                ? "mount -t tmpfs cgroup %1$s && mkdir %1$s/cpu && mount -t cgroup -o cpu cgroup %1$s/cpu"
                        .formatted(ROOT)
                : "mount -t cgroup2 cgroup " + ROOT;
    }

    /** Returns the prefix that runs a command in the group. */
    List<String> prefix() {
        return List.of("sh", "-c", "echo $$ >$0/cgroup.procs && exec \"$@\"", group.toString());
    }

    /** Removes the group once its last process is gone; waits five seconds at most. */
    void remove() {
        ShellRunner.may(
                "sh",
                "-c",
                "for _ in $(seq 50); do find $0 -type d -delete && break; sleep 0.1; done",
                group.toString());
    }
}
