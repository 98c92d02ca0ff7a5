package dev.covey.agent.guests.volumes;

import dev.covey.wire.v1.PoolItem;
import java.io.IOException;
import java.nio.file.Path;

/** Runs the suite on NFS 4.2, exported from XFS. {@link StorageGuestTest} starts it in a guest. */
final class NfsConformance extends VolumeBackendConformance {

    private static final String SERVER = """
            set -e
            mount -t tmpfs none /var/lib && mkdir -p /var/lib/nfs/v4recovery /run/export /run/nas
            touch /var/lib/nfs/etab /var/lib/nfs/rmtab
            mkfs.xfs -q /dev/vda && mount /dev/vda /run/export && mount -t nfsd none /proc/fs/nfsd
            exportfs -i -o rw,fsid=0,no_root_squash,no_subtree_check 127.0.0.1:/run/export
            rpc.mountd -N 2 -N 3 >/dev/null 2>&1
            rpc.nfsd -N 3 --grace-time 10 --lease-time 10
            """;

    @Override
    PoolItem createPool(Path scratch) throws IOException {
        StorageGuestTest.requireGuest();
        PROGRAMS.output("sh", "-c", SERVER);
        attachPool();
        return PoolItem.newBuilder()
                .setId("pool")
                .setDriver("shared")
                .setSource("/run/nas")
                .build();
    }

    /** The pool ends with the guest. */
    @Override
    void destroyPool() {}

    @Override
    void detachPool() throws IOException {
        PROGRAMS.output("umount", "--lazy", "/run/nas");
    }

    @Override
    void attachPool() throws IOException {
        PROGRAMS.output("mount", "-t", "nfs", "-o", "vers=4.2", "127.0.0.1:/", "/run/nas");
    }

    @Override
    String listPool() throws IOException {
        return PROGRAMS.output("find", "/run/export");
    }

    @Override
    boolean expectsInstantSnapshots() {
        return true;
    }
}
