package dev.covey.agent.guests.volumes;

/** A directory on a file system with reflinks. */
final class XfsConformanceTest extends FileSystemConformance {

    XfsConformanceTest() {
        super("xfs", "directory");
    }
}
