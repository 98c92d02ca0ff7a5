package dev.covey.agent.platform.hoststate;

import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.NftablesGeneration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * Provides counters that change when a part of the machine's state may have changed. Reading a counter starts no
 * program. Thread-safe.
 */
public final class ChangeCounters {
    private static final Duration PERIOD = Duration.ofSeconds(5);

    /** A router with a full table has far more, which would be slow to read. */
    private static final int MAX_ROUTE_BYTES = 256 << 10;

    private ChangeCounters() {}

    /** Changes every five seconds, for state of which the kernel counts no changes. */
    public static long periodic(long now) {
        return now / PERIOD.toNanos();
    }

    /** Changes with any rule of nftables or iptables. The kernel counts no changes of iptables-legacy. */
    public static long netfilter(long now) {
        OptionalInt generation = NftablesGeneration.read();
        boolean counted = generation.isPresent()
                && KernelFiles.read(Path.of("/proc/net/ip_tables_names")).isEmpty();
        return generation.orElse(0) + (counted ? 0 : periodic(now));
    }

    /**
     * Changes with the main IPv4 routing table, and so when an interface with a route goes down or loses its address.
     */
    public static long routes(long now) {
        String table = KernelFiles.read(Path.of("/proc/net/route"), MAX_ROUTE_BYTES);
        return table.isEmpty() || table.length() == MAX_ROUTE_BYTES ? periodic(now) : table.hashCode();
    }
}
