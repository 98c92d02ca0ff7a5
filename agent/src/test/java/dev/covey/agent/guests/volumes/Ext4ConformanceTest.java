package dev.covey.agent.guests.volumes;

import org.junit.jupiter.api.Tag;

/** A directory on a file system without reflinks. */
@Tag("integration")
final class Ext4ConformanceTest extends FileSystemConformance {

    Ext4ConformanceTest() {
        super("ext4", "directory");
    }
}
