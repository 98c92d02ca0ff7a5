package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import java.util.Optional;

/**
 * The CPU, memory and disk size of an instance. Immutable, because scheduling decisions depend on it.
 *
 * @param cpuMillis The processor limit.
 * @param memoryBytes The memory limit.
 * @param diskBytes Disk space to reserve.
 */
public record FlavorSpec(
        @Setting(
                byDefault = "1000",
                fixed = true,
                option = "--cpu",
                format = ValueFormat.CORES,
                min = MIN_CPU_MILLIS,
                max = MAX_CPU_MILLIS)
        int cpuMillis,

        @Setting(
                fixed = true,
                option = "--memory",
                format = ValueFormat.CAPACITY,
                min = MIN_MEMORY_BYTES,
                max = MAX_BYTES)
        long memoryBytes,

        @Setting(
                byDefault = "0",
                fixed = true,
                option = "--disk",
                format = ValueFormat.CAPACITY,
                min = 0,
                max = MAX_BYTES)
        long diskBytes)
        implements ResourceSpec {

    /** The size of a container for which none is given. */
    public static final FlavorSpec CONTAINER_DEFAULT = new FlavorSpec(1000, 512L << 20, 0);

    private static final int MIN_CPU_MILLIS = 10;
    private static final int MAX_CPU_MILLIS = 1_024_000;
    private static final long MIN_MEMORY_BYTES = 6L << 20;
    private static final long MAX_BYTES = 1L << 44;

    public FlavorSpec {
        FieldChecks.range("cpuMillis", cpuMillis, MIN_CPU_MILLIS, MAX_CPU_MILLIS);
        FieldChecks.range("memoryBytes", memoryBytes, MIN_MEMORY_BYTES, MAX_BYTES);
        FieldChecks.range("diskBytes", diskBytes, 0, MAX_BYTES);
    }

    /** Returns a copy with the values that are present. */
    public FlavorSpec overridden(Optional<Integer> cpu, Optional<Long> memory, Optional<Long> disk) {
        return new FlavorSpec(cpu.orElse(cpuMillis), memory.orElse(memoryBytes), disk.orElse(diskBytes));
    }
}
