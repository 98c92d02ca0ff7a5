package dev.covey.agent.guests.volumes;

import org.junit.jupiter.api.Tag;

/** A directory on a file system with reflinks. */
@Tag("integration")
final class XfsConformanceTest extends FileSystemConformance {

    XfsConformanceTest() {
        super("xfs", "directory");
    }
}
