package dev.covey.agent.platform.health;

import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.blob.DiskReserve;
import java.nio.file.Path;
import java.util.Optional;

/** The free and total space of a file system, with the thresholds for disk alerts. */
public record DiskSpace(long freeBytes, long totalBytes) {

    private static final long MB = 1_000_000;

    /** The database allocates its log in files of this size. */
    private static final long FULL_BYTES = 64 * MB;

    /** Measures the file system that holds an existing path. */
    public static DiskSpace of(Path path) {
        return new DiskSpace(path.toFile().getUsableSpace(), path.toFile().getTotalSpace());
    }

    /** Returns how full it is, from 0 to 100. */
    public int usedPercent() {
        return totalBytes == 0 ? 0 : (int) (100 - 100.0 * freeBytes / totalBytes);
    }

    /** A disk is full below 64 MB, and nearly full below its {@link DiskReserve}. */
    public Optional<HostAlert> alert() {
        String free = freeBytes / MB + " MB are free.";
        if (freeBytes < FULL_BYTES) {
            return Optional.of(new HostAlert(HostAlert.Cause.DISK_FULL, "The disk is full: " + free));
        }
        return freeBytes < DiskReserve.bytes(totalBytes)
                ? Optional.of(new HostAlert(HostAlert.Cause.DISK_LOW, "The disk is nearly full: " + free))
                : Optional.empty();
    }
}
