package dev.covey.agent.guests.volumes;

import org.junit.jupiter.api.Tag;

/** A pool with the driver for Btrfs. */
@Tag("integration")
final class BtrfsConformanceTest extends FileSystemConformance {

    BtrfsConformanceTest() {
        super("btrfs", "btrfs");
    }
}
