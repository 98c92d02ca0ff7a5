package dev.covey.agent.guests.volumes;

import dev.covey.wire.v1.PoolItem;
import java.io.IOException;
import java.nio.file.Path;

/** Runs the suite on ZFS. {@link StorageGuestTest} starts it inside a guest. */
final class ZfsConformance extends VolumeBackendConformance {

    @Override
    PoolItem createPool(Path scratch) throws IOException {
        StorageGuestTest.requireGuest();
        DiskFiles.extend(Path.of("/run/tank"), 1L << 30);
        PROGRAMS.output("zpool", "create", "-m", "none", "-o", "cachefile=none", "tank", "/run/tank");
        PROGRAMS.output("zfs", "create", "tank/guests");
        return PoolItem.newBuilder()
                .setId("pool")
                .setDriver("zfs")
                .setSource("tank/guests")
                .build();
    }

    /** The pool ends with the guest. */
    @Override
    void destroyPool() {}

    @Override
    void detachPool() throws IOException {
        PROGRAMS.output("udevadm", "settle");
        PROGRAMS.output("zpool", "export", "tank");
    }

    @Override
    void attachPool() throws IOException {
        PROGRAMS.output("zpool", "import", "-d", "/run", "-o", "cachefile=none", "tank");
    }

    @Override
    String listPool() throws IOException {
        return PROGRAMS.output("zfs", "list", "-H", "-o", "name", "-t", "all", "-r", "tank");
    }

    @Override
    boolean expectsInstantSnapshots() {
        return true;
    }
}
