package dev.covey.model;

/**
 * The CPU, memory and disk size of an instance. Immutable, because scheduling decisions depend on it.
 *
 * @param cpuMillis CPU limit in thousandths of a core
 * @param memoryBytes memory limit
 * @param diskBytes reserved disk space
 */
public record FlavorSpec(int cpuMillis, long memoryBytes, long diskBytes) implements ResourceSpec {

    private static final long MEBIBYTE = 1L << 20;

    public FlavorSpec {
        FieldChecks.range("cpuMillis", cpuMillis, 10, 1_024_000);
        FieldChecks.range("memoryBytes", memoryBytes, 6 * MEBIBYTE, MEBIBYTE << 24);
        FieldChecks.range("diskBytes", diskBytes, 0, MEBIBYTE << 24);
    }
}
