package dev.covey.agent.guests.volumes;

import dev.covey.wire.v1.PoolItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** Runs the suite in a directory on a new file system, which a loop device holds. */
abstract class FileSystemConformance extends VolumeBackendConformance {

    private final String type;
    private final String driver;
    private String image = "";
    private String mountPoint = "";

    FileSystemConformance(String type, String driver) {
        this.type = type;
        this.driver = driver;
    }

    @Override
    PoolItem createPool(Path scratch) throws IOException {
        Assumptions.assumeTrue(PROGRAMS.find("mkfs." + type).isPresent(), "needs mkfs." + type);
        image = scratch.resolve("pool.img").toString();
        DiskFiles.extend(Path.of(image), 3L << 30);
        PROGRAMS.output("mkfs." + type, "-q", image);
        String target = Files.createDirectory(scratch.resolve("pool")).toString();
        Assumptions.assumeTrue(
                PROGRAMS.tryRun("mount", "-o", "loop", image, target), "needs loop devices and a kernel with " + type);
        mountPoint = target;
        return PoolItem.newBuilder()
                .setId("pool")
                .setDriver(driver)
                .setSource(target)
                .build();
    }

    @Override
    void destroyPool() throws IOException {
        if (!mountPoint.isEmpty()) {
            detachPool();
        }
    }

    /** Lazily, because the kernel may still be closing the loop device of a volume. */
    @Override
    void detachPool() throws IOException {
        PROGRAMS.output("umount", "--lazy", mountPoint);
    }

    @Override
    void attachPool() throws IOException {
        PROGRAMS.output("mount", "-o", "loop", image, mountPoint);
    }

    @Override
    String listPool() throws IOException {
        return PROGRAMS.output("find", mountPoint);
    }

    @Override
    boolean expectsInstantSnapshots() {
        return !type.equals("ext4");
    }
}
