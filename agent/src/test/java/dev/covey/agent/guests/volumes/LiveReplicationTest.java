package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replication of mounted volumes. */
@Tag("integration")
@Timeout(300)
final class LiveReplicationTest extends MountedVolumesFixture {
    LiveReplicationTest(@TempDir Path directory) throws IOException {
        super(directory);
    }

    @NeedsCompleteTrace
    void onlyTheChangesAreSentAlsoAcrossARestartOfTheGuestAndAReboot() throws IOException {
        Assumptions.assumeTrue(
                Files.readString(Path.of("/proc/filesystems")).contains("tracefs"), "needs a kernel with tracepoints");
        run("head -c 32M /dev/urandom >data/table; head -c 8M /dev/urandom >log/old");
        replicate();

        run(
                "for n in $(seq 100); do dd if=/dev/urandom of=data/table bs=8k count=1 seek=$((n * 37)) conv=notrunc; done; rm log/old");
        assertThat(replicate()).as("compared").isFalse();
        assertThat(sentBytes).isBetween(800L << 10, 1200L << 10);

        stopGuest();
        assertThat(replicate()).as("compared after a stop").isFalse();
        rebootA();
        rebootB();
        startGuest();
        write(1);
        stopGuest();
        assertThat(replicate()).as("compared after a reboot").isFalse();
        assertReplicasAreEqual();
    }

    @Test
    void replicasAndSnapshotsAreFromOneMomentWhileTheGuestWrites() throws Exception {
        FutureTask<String> writer = new FutureTask<>(
                () -> run(
                        "n=0; while [ ! -e stop ] && [ $n -lt 9000 ]; do n=$((n + 1)); for v in log data; do echo $n >>$v/rows; sync $v/rows; done; done"));
        tasks.executeHeavy(writer);
        try {
            await().until(() -> Files.exists(directory.resolve("data/rows")));
            replicate();
            replicate();
            a.snapshot(volumes(), "s1");
        } finally {
            run("touch stop");
            writer.get();
        }
        for (String disk : List.of("b/data/$v", "a/data/$v@s1")) {
            List<String> rows = inCopies(disk, "wc -l <rows");
            assertThat(Integer.parseInt(rows.getLast()) - Integer.parseInt(rows.getFirst()))
                    .as("the log's lead in " + disk)
                    .isBetween(0, 1);
        }
        replicator.verify(volumes().getFirst());
    }

    /** A directory in the place of a file stops the receiver at that step, and the power then fails. */
    @ParameterizedTest
    @CsvSource({
        "a, sending, 1",
        "a, pause, 1",
        "a, spooled, 1",
        "a, done, 2",
        "b, sending, 1",
        "b, pause, 1",
        "b, data.update, 1",
        "b, records/data/journal, 2",
        "b, records/log/journal, 2",
        "b, records/log/snapshot, 2",
        "b, done, 2"
    })
    void aPowerCutLeavesBothReplicasAtOneMoment(String worker, String stage, String moment) throws IOException {
        write(1);
        replicate();
        write(2);
        bytesUntilCut = stage.equals("sending") ? 1_500_000 : Long.MAX_VALUE;
        run("mkdir -p b/%s/full".formatted(stage));

        Throwable failure = catchThrowable(() -> replicate(round -> {
            if (stage.equals("pause")) {
                cutPower(worker);
            }
            a.pauseOf(volumes()).around(round);
            bytesUntilCut = stage.equals("spooled") ? 100 : bytesUntilCut;
        }));
        assertThat(failure == null).as("succeeded").isEqualTo(stage.equals("done"));
        if (!stage.equals("pause")) {
            cutPower(worker);
        }

        bytesUntilCut = Long.MAX_VALUE;
        if (worker.equals("a")) {
            run("umount data log");
            remount("a");
            rebootA();
            startGuest();
        } else {
            remount("b");
            run("rm -rf b/" + stage);
            rebootB();
        }
        assertThat(inCopies("b/data/$v", "cat moment")).containsExactly(moment, moment);
        write(3);
        stopGuest();
        replicate();
        replicator.verify(volumes().getFirst());
        replicator.verify(volumes().getLast());
    }

    @Test
    void aFullDiskFailsTheCopyAndHarmsNoData() throws IOException {
        write(1);
        replicate();
        write(2);
        run(
                "head -c 20M /dev/urandom >data/more; sync -f data; for w in a b; do fallocate -l $(($(stat -fc '%a * %S' $w) - 15000000)) $w/filler; done");

        assertThatThrownBy(this::replicate).hasMessageContaining("does not fit");
        assertThatThrownBy(() -> a.snapshot(volumes(), "s1")).hasMessageContaining("lacks the");
        assertThat(inCopies("b/data/$v", "cat moment")).containsExactly("1", "1");

        run("rm b/filler; sync -f b");
        replicate();
        assertThat(inCopies("b/data/$v", "cat moment")).containsExactly("2", "2");
    }

    @Test
    void aReplicaKeepsItsDataIfItsPoolCannotTakeTheUpdate() throws IOException {
        write(1);
        replicate();
        run("mv b/data b/old; mkdir b/data; mount -t tmpfs -o size=60M pool b/data; cp --sparse=always b/old/* b/data");
        write(2);
        run("head -c 80M /dev/urandom >data/more; sync -f data");

        assertThatThrownBy(this::replicate).hasMessageContaining("keeps its earlier data");
        assertThat(b.isReady(volumes().getFirst())).isTrue();
        assertThat(inCopies("b/data/$v", "cat moment")).containsExactly("1", "1");

        run("mount -o remount,size=200M b/data");
        replicate();
        assertThat(inCopies("b/data/$v", "cat moment")).containsExactly("2", "2");
    }

    @NeedsCompleteTrace
    void aVolumeCountsAsUnchangedUntilTheGuestWritesEvenIntoItsCache() throws IOException {
        Assumptions.assumeTrue(
                Files.readString(Path.of("/proc/filesystems")).contains("tracefs"), "needs a kernel with tracepoints");
        write(1);
        replicate();
        replicate();
        assertThat(new ReplicationGroup(volumes()).isUnchanged(a, 0)).isTrue();

        run("echo 2 >data/moment");

        assertThat(new ReplicationGroup(volumes()).isUnchanged(a, 0)).isFalse();
    }

    @Test
    void aLastReplicationOfVolumesThatAreStillInUseCountsAsFailed() throws IOException {
        assertThat(replicator.sendAll(Duration.ofSeconds(20)))
                .singleElement()
                .asString()
                .contains("only on this worker");
        stopGuest();
        assertThat(replicator.sendAll(Duration.ofMinutes(2))).isEmpty();
    }

    /** Btrfs, ZFS and members of a RAID begin with zeros. */
    @ParameterizedTest
    @CsvSource({"1", "600", "1199"})
    void aDiskThatBeginsWithZerosIsFormattedOnlyAfterAnInterruptedFormat(int dataBlock) throws IOException {
        stopGuest();
        VolumeItem volume = volumes().getFirst();
        VolumeMounts mounts = new VolumeMounts(a, PROGRAMS, tasks);
        run("truncate -s 0 %1$s; truncate -s 300M %1$s; echo data | dd of=%1$s bs=256K seek=%2$d conv=notrunc"
                .formatted(a.path(volume), dataBlock));

        assertThatThrownBy(() -> mounts.whileMounted(List.of(volume), () -> {}))
                .hasMessageContaining("holds other data");

        Files.createFile(a.records(volume.getCopy()).formatting());
        mounts.whileMounted(List.of(volume), () -> {});
        assertThat(a.records(volume.getCopy()).formatting()).doesNotExist();
    }
}
