package dev.covey.e2e.lab;

import dev.covey.node.fixtures.ShellRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A host's disk: ext4 on a loop device, which loses unsynced data when the power fails. */
final class VolatileDisk {

    /** Turns off what ext4 does to save programs that do not sync. */
    private static final String OPTIONS = "loop,noauto_da_alloc,commit=3600,noinit_itable";

    private final String mountPoint;
    private final String image;
    private boolean mounted;

    VolatileDisk(Path mountPoint) {
        this.mountPoint = mountPoint.toString();
        this.image = mountPoint + ".img";
        ShellRunner.must("mkdir", "-p", this.mountPoint);
        ShellRunner.must("mkfs.ext4", "-q", "-E", "lazy_journal_init", image, "4G");
    }

    void mount() {
        // A copy is a new device, even if some mount namespace still holds the failed one.
        // That would also hold the old file's space, which fills the machine's disk within an hour of reboots.
        List<String> copy =
                List.of("sh", "-c", "cp --sparse=always $0 $0.new && truncate -s 0 $0 && mv $0.new $0", image);
        ShellRunner.run(Duration.ofMinutes(5), copy).orThrow(copy);
        ShellRunner.must("mount", "-o", OPTIONS, image, mountPoint);
        mounted = true;
    }

    /** From now on nothing reaches the disk. Call it before the host's processes end. */
    void fail() {
        if (mounted) {
            ShellRunner.may("fsfreeze", "--unfreeze", mountPoint);
            // ext4 implements this ioctl of XFS. Without -f it does not flush the journal.
            ShellRunner.must("xfs_io", "-x", "-c", "shutdown", mountPoint);
            ShellRunner.must("umount", "-l", mountPoint);
            mounted = false;
        }
    }

    void freeze() {
        ShellRunner.must("fsfreeze", "--freeze", mountPoint);
    }

    void thaw() {
        ShellRunner.must("fsfreeze", "--unfreeze", mountPoint);
    }
}
