package dev.covey.agent.guests.volumes;

/** A directory on a file system without reflinks. */
final class Ext4ConformanceTest extends FileSystemConformance {

    Ext4ConformanceTest() {
        super("ext4", "directory");
    }
}
