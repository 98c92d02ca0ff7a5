package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.ValueFormat;
import java.util.Optional;

/**
 * The CPU, memory and disk size of an instance. Immutable, because scheduling decisions depend on it.
 *
 * @param cpuMillis The processor limit; 0 for none.
 * @param memoryBytes The memory limit; 0 for none.
 * @param diskBytes Disk space to reserve.
 * @param memoryReservationBytes The memory that a worker keeps for a container; 0 for its limit, or else 64 MiB.
 */
public record FlavorSpec(
        @Setting(
                byDefault = "1000",
                fixed = true,
                option = "--cpu",
                format = ValueFormat.CORES,
                min = 0,
                max = MAX_CPU_MILLIS)
        int cpuMillis,

        @Setting(fixed = true, option = "--memory", format = ValueFormat.CAPACITY, min = 0, max = MAX_BYTES)
        long memoryBytes,

        @Setting(
                byDefault = "0",
                fixed = true,
                option = "--disk",
                format = ValueFormat.CAPACITY,
                min = 0,
                max = MAX_BYTES)
        long diskBytes,

        @SinceLevel(3)
        @Setting(
                byDefault = "0",
                fixed = true,
                option = "--memory-reservation",
                format = ValueFormat.CAPACITY,
                min = 0,
                max = MAX_BYTES)
        long memoryReservationBytes)
        implements ResourceSpec, SinceLevel.ByValue {
    /** The size of a container for which none is given. */
    public static final FlavorSpec UNLIMITED = new FlavorSpec(0, 0, 0);

    private static final int MIN_CPU_MILLIS = 10;
    private static final int MAX_CPU_MILLIS = 1_024_000;
    private static final long MIN_MEMORY_BYTES = 6L << 20;
    private static final long MAX_BYTES = 1L << 44;
    private static final int USUAL_CPU_RESERVATION = 100;
    private static final long USUAL_MEMORY_RESERVATION = 64L << 20;

    public FlavorSpec {
        if (cpuMillis != 0) {
            FieldChecks.range("cpuMillis", cpuMillis, MIN_CPU_MILLIS, MAX_CPU_MILLIS);
        }
        if (memoryBytes != 0) {
            FieldChecks.range("memoryBytes", memoryBytes, MIN_MEMORY_BYTES, MAX_BYTES);
        }
        FieldChecks.range("diskBytes", diskBytes, 0, MAX_BYTES);
        if (memoryReservationBytes != 0) {
            FieldChecks.range("memoryReservationBytes", memoryReservationBytes, MIN_MEMORY_BYTES, MAX_BYTES);
        }
        FieldChecks.require(
                memoryBytes == 0 || memoryReservationBytes <= memoryBytes,
                "memoryReservationBytes",
                "cannot be more than the memory limit.");
    }

    /** Creates a size without a reservation of its own. */
    public FlavorSpec(int cpuMillis, long memoryBytes, long diskBytes) {
        this(cpuMillis, memoryBytes, diskBytes, 0);
    }

    /** Returns a copy with the values that are present. */
    public FlavorSpec overridden(
            Optional<Integer> cpu, Optional<Long> memory, Optional<Long> disk, Optional<Long> reservation) {
        return new FlavorSpec(
                cpu.orElse(cpuMillis),
                memory.orElse(memoryBytes),
                disk.orElse(diskBytes),
                reservation.orElse(memoryReservationBytes));
    }

    /** Returns the thousandths of a processor that the scheduler counts. */
    public int reservedCpuMillis() {
        return cpuMillis == 0 ? USUAL_CPU_RESERVATION : cpuMillis;
    }

    /** Returns the memory that the scheduler counts. */
    public long reservedMemoryBytes() {
        return reservedMemoryBytes(memoryBytes, memoryReservationBytes);
    }

    /** Returns the memory that is kept for a container with these settings, of which 0 stands for none. */
    public static long reservedMemoryBytes(long limit, long reservation) {
        return reservation != 0 ? reservation : limit != 0 ? limit : USUAL_MEMORY_RESERVATION;
    }

    @Override
    public int neededLevel() {
        return cpuMillis == 0 || memoryBytes == 0 ? 3 : 0;
    }
}
