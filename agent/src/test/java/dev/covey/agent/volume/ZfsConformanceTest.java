package dev.covey.agent.volume;

import dev.covey.wire.v1.PoolItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;

/** Runs the suite on a new ZFS pool in a file, where the kernel has ZFS. */
@Tag("long")
final class ZfsConformanceTest extends VolumeBackendConformance {

    private String zpool = "";
    private String devices = "";

    @Override
    PoolItem createPool(Path scratch) throws IOException {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/sys/module/zfs")) && PROGRAMS.find("zpool").isPresent(),
                "needs a kernel with ZFS, and zfsutils-linux");
        Path file = scratch.resolve("pool.img");
        DiskFiles.extend(file, 2L << 30);
        String name = "covey-test-" + ProcessHandle.current().pid();
        PROGRAMS.output("zpool", "create", "-m", "none", name, file.toString());
        zpool = name;
        devices = scratch.toString();
        PROGRAMS.output("zfs", "create", zpool + "/guests");
        return PoolItem.newBuilder()
                .setId("pool")
                .setDriver("zfs")
                .setSource(zpool + "/guests")
                .build();
    }

    @Override
    void destroyPool() throws IOException {
        if (!zpool.isEmpty()) {
            PROGRAMS.output("zpool", "destroy", "-f", zpool);
        }
    }

    @Override
    void detachPool() throws IOException {
        PROGRAMS.output("udevadm", "settle");
        PROGRAMS.output("zpool", "export", zpool);
    }

    @Override
    void attachPool() throws IOException {
        PROGRAMS.output("zpool", "import", "-d", devices, zpool);
    }

    @Override
    String listPool() throws IOException {
        return PROGRAMS.output("zfs", "list", "-H", "-o", "name", "-t", "all", "-r", zpool);
    }

    @Override
    boolean expectsInstantSnapshots() {
        return true;
    }
}
