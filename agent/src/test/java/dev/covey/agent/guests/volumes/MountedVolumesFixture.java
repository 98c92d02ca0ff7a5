package dev.covey.agent.guests.volumes;

import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.changes.LoopWrites;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.guests.storage.VolumeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;

/** Two workers whose disks have ext4 and lose their unsynced data in a power cut. A guest has the volumes mounted. */
abstract class MountedVolumesFixture extends ReplicationFixture {
    static final HostPrograms PROGRAMS = new HostPrograms("/usr/bin:/bin").forStorage();

    private final List<LoopWrites> traces = new ArrayList<>();

    MountedVolumesFixture(Path directory) throws IOException {
        super(withDisks(directory), VolumeSpec.MIN_FILE_SYSTEM_BYTES);
    }

    private static Path withDisks(Path directory) throws IOException {
        Assumptions.assumeTrue(
                HostPrograms.isRoot() && PROGRAMS.find("mkfs.xfs").isPresent(), "needs root and xfsprogs");
        run(
                directory,
                "mkdir a b data log copy; for w in a b; do mkfs.ext4 -qm0 $w.img 1G; mount -o loop,noinit_itable $w.img $w; done");
        return directory;
    }

    private static String run(Path directory, String script) throws IOException {
        return PROGRAMS.output("sh", "-ec", "cd $0; " + script, directory.toString());
    }

    String run(String script) throws IOException {
        return run(directory, script);
    }

    @BeforeEach
    void startGuest() throws IOException {
        VolumeMounts mounts = new VolumeMounts(a, programs(), tasks);
        a.register(mounts);
        traces.add(mounts.writes());
        mounts.whileMounted(volumes(), () -> run("for v in data log; do mount --bind a/mounts/$v $v; done"));
    }

    boolean traceHadGap() {
        return traces.stream().anyMatch(trace -> trace.gaps() > 0);
    }

    void stopGuest() throws IOException {
        run("umount data log");
        await().until(() ->
                !a.isOpen(volumes().getFirst()) && !a.isOpen(volumes().getLast()));
    }

    @AfterEach
    void unmount() throws IOException {
        run("umount --lazy data log a b || :");
    }

    boolean replicate() throws IOException {
        return replicate(a.pauseOf(volumes()));
    }

    void write(int moment) throws IOException {
        run("for v in data log; do echo %d >$v/moment; head -c 1M /dev/urandom >$v/bulk; sync -f $v; done"
                .formatted(moment));
    }

    /**
     * Checks the file systems of two disks, and runs a script in each. They are mounted in a namespace of their own.
     * Otherwise a namespace that another test creates could inherit a mount, which would leave its log unclean.
     */
    List<String> inCopies(String disk, String script) throws IOException {
        String check = """
                cd $0
                for v in data log; do
                    cp %s copy.img; mount -o loop,nouuid copy.img copy; (cd copy; %s); umount copy
                    xfs_repair -n copy.img >repair.log 2>&1 || { cat repair.log; exit 1; }
                    rm copy.img
                done
                """.formatted(disk, script);
        return PROGRAMS.output("unshare", "--mount", "sh", "-ec", check, directory.toString())
                .lines()
                .toList();
    }

    void cutPower(String worker) throws IOException {
        run("xfs_io -x -c shutdown " + worker);
    }

    void remount(String worker) {
        await().ignoreExceptions().untilAsserted(() -> run("umount " + worker));
        await().ignoreExceptions()
                .untilAsserted(() -> run("test -z \"$(losetup -j %1$s.img)\"; mount -o loop,noinit_itable %1$s.img %1$s"
                        .formatted(worker)));
    }

    /** Returns the programs that mount and freeze the volumes. */
    HostPrograms programs() throws IOException {
        return PROGRAMS;
    }
}
