package dev.covey.agent.platform.host;

import java.nio.file.Path;

/**
 * Divides a machine's memory between the node's own processes and a daemon that faces the internet. The reserves are
 * measured; see {@code docs/shared-resources.md}.
 *
 * @param totalBytes the machine's memory
 */
public record MemoryBudget(long totalBytes) {
    private static final long MIB = 1 << 20;
    private static final long MIN_BYTES = 96 * MIB;

    /** Returns the budget of this machine. */
    public static MemoryBudget ofMachine() {
        String text = KernelFiles.read(Path.of("/proc/meminfo"));
        return new MemoryBudget(
                1024 * KernelFiles.numberAfter(text, "MemTotal:").orElse(0));
    }

    /** Returns the bytes at which the kernel ends a daemon. The rest is for the system and the agent. */
    public long hardLimitBytes() {
        return Math.max(MIN_BYTES, totalBytes - 150 * MIB - totalBytes / 10);
    }

    /** Returns the bytes that a daemon should plan with. They leave room for its code and its sockets. */
    public long usableBytes(boolean besideDatabase) {
        long database = besideDatabase ? 60 * MIB + totalBytes / 10 : 0;
        return Math.max(MIN_BYTES, hardLimitBytes() - database) / 100 * 80;
    }

    /**
     * Returns how much all containers together may hold: what they hold now and what is available, less a reserve in
     * which the node, its database and the system can grow and keep their files cached.
     *
     * @param proc the directory /proc
     */
    public static long leftForContainers(Path proc, long heldBytes) {
        String text = KernelFiles.read(proc.resolve("meminfo"));
        long total = 1024 * KernelFiles.numberAfter(text, "MemTotal:").orElse(0);
        long available = 1024 * KernelFiles.numberAfter(text, "MemAvailable:").orElse(0);
        // The cache of ZFS shrinks on demand, but does not count as available.
        String zfs = KernelFiles.read(proc.resolve("spl/kstat/zfs/arcstats"));
        available += Math.max(0, zfsFigure(zfs, "size") - zfsFigure(zfs, "c_min"));
        return Math.min(total, heldBytes + available) - Math.min(128 * MIB + total / 20, 2048 * MIB);
    }

    private static long zfsFigure(String statistics, String name) {
        int line = statistics.indexOf("\n" + name + " ");
        return line < 0 ? 0 : KernelFiles.numbers(statistics, line + 1 + name.length(), 2)[1];
    }
}
