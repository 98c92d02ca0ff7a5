package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemoryPoolTest {

    private static final long MIB = 1 << 20;

    @TempDir
    Path root;

    @Test
    void theLimitLeavesAReserveAndTheLargestExcessGoesFirst() throws IOException {
        Path group = Files.createDirectories(root.resolve("cgroup/covey" + BridgeNames.digest("node") + ".slice"));
        write(root.resolve("cgroup/cgroup.controllers"), "memory");
        write(group.resolve("memory.max"), "max");
        write(root.resolve("proc/meminfo"), "MemTotal:        4096000 kB\nMemAvailable:    1024000 kB\n");
        MemoryPool pool = new MemoryPool("node", new ControlGroups(root.resolve("cgroup")), root.resolve("proc"));
        run(pool, group, "database", 11, 1500, 2000);
        run(pool, group, "leaking", 12, 500, 64);

        var _ = pool.step(0);

        long limit = Long.parseLong(Files.readString(group.resolve("memory.max")));
        assertThat(limit).isEqualTo((1500 + 500 + 1000 - 128 - 200) * MIB);
        assertThat(badness(12, 500, limit)).isGreaterThan(badness(11, 1500, limit));
    }

    private void run(MemoryPool pool, Path parent, String id, int pid, long mebibytes, long reserved)
            throws IOException {
        write(parent.resolve("libpod-" + id + ".scope/cgroup.procs"), pid + "\n");
        write(
                parent.resolve("libpod-" + id + ".scope/memory.stat"),
                "anon %d\nfile 999999\n".formatted(mebibytes * MIB));
        write(root.resolve("proc/" + pid + "/status"), "RssAnon:\t  %d kB\n".formatted(mebibytes * 1024));
        write(root.resolve("proc/" + pid + "/oom_score_adj"), "0");
        pool.watch(
                id,
                InstanceItem.newBuilder()
                        .setMemoryReservationBytes(reserved * MIB)
                        .build());
    }

    /** The kernel's formula. */
    private long badness(int pid, long mebibytes, long limit) throws IOException {
        return mebibytes * MIB
                + Long.parseLong(Files.readString(root.resolve("proc/" + pid + "/oom_score_adj"))) * limit / 1000;
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
