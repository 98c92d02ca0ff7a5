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
        return new MemoryBudget(1024 * KernelFiles.numbers(text, text.indexOf(':') + 1, 1)[0]);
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
}
