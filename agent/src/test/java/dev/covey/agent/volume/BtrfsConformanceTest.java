package dev.covey.agent.volume;

/** A pool with the driver for Btrfs. */
final class BtrfsConformanceTest extends FileSystemConformance {

    BtrfsConformanceTest() {
        super("btrfs", "btrfs");
    }
}
