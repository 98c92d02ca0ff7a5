package dev.covey.agent.guests.volumes;

/** A pool with the driver for Btrfs. */
final class BtrfsConformanceTest extends FileSystemConformance {

    BtrfsConformanceTest() {
        super("btrfs", "btrfs");
    }
}
