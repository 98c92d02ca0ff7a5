package dev.covey.model;

/**
 * The CPU, memory and disk size of an instance. Immutable, because scheduling decisions depend on it.
 *
 * @param cpuMillis The processor limit.
 * @param memoryBytes The memory limit.
 * @param diskBytes Disk space to reserve.
 */
public record FlavorSpec(
        @Setting(byDefault = "1000", fixed = true, option = "--cpu", format = ValueFormat.CORES)
        int cpuMillis,

        @Setting(fixed = true, option = "--memory", format = ValueFormat.CAPACITY)
        long memoryBytes,

        @Setting(byDefault = "0", fixed = true, option = "--disk", format = ValueFormat.CAPACITY)
        long diskBytes)
        implements ResourceSpec {

    private static final long MEBIBYTE = 1L << 20;

    public FlavorSpec {
        FieldChecks.range("cpuMillis", cpuMillis, 10, 1_024_000);
        FieldChecks.range("memoryBytes", memoryBytes, 6 * MEBIBYTE, MEBIBYTE << 24);
        FieldChecks.range("diskBytes", diskBytes, 0, MEBIBYTE << 24);
    }
}
