package dev.covey.master.cluster.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTargetTest {

    @TempDir
    Path disk;

    private static boolean run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return process.waitFor(60, TimeUnit.SECONDS) && process.exitValue() == 0;
    }

    @Test
    @Tag("integration")
    void aFullDiskLeavesNothingBehind() throws IOException, InterruptedException {
        Path small = Files.createDirectory(disk.resolve("small"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=64k", "none", small.toString()),
                "only root may mount a small disk");
        try {
            Path file = Files.write(disk.resolve("file"), new byte[1 << 20]);
            assertThatThrownBy(() -> new DirectoryTarget(small).put("one.backup", file))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("No space left");
            try (Stream<Path> left = Files.list(small)) {
                assertThat(left).isEmpty();
            }
        } finally {
            assertThat(run("umount", small.toString())).isTrue();
        }
    }

    /** As if the machine had lost its power while a backup was copied. */
    @Test
    void anInterruptedCopyIsNotListedAndDoesNotBlockTheNext() throws IOException {
        DirectoryTarget target = new DirectoryTarget(disk.resolve("place"));
        Path file = Files.writeString(disk.resolve("file"), "whole");
        target.put("first", file);
        Files.writeString(target.directory().resolve(".second.new"), "hal");
        assertThat(target.list()).doesNotContain(new BackupTarget.Stored("second", 3));
        target.put("second", file);
        assertThat(target.list())
                .containsExactlyInAnyOrder(new BackupTarget.Stored("first", 5), new BackupTarget.Stored("second", 5));
    }

    @Test
    void aDirectoryThatDisappearsWhenCoveyStopsIsRefused() throws IOException {
        List<String> mounts = List.of(
                "1 0 8:1 / / rw - ext4 /dev/sda1 rw",
                "2 1 8:1 /tmp/systemd-private-0-covey/tmp /tmp rw - ext4 /dev/sda1 rw",
                "3 1 0:9 / /etc/covey/cluster rw master:1 - fuse.covey covey rw");
        DirectoryTarget.requireLasting(Path.of("/var/backups"), mounts);
        for (String directory : List.of("/tmp", "/etc/covey/cluster/private")) {
            assertThatThrownBy(() -> DirectoryTarget.requireLasting(Path.of(directory), mounts))
                    .hasMessageContaining("disappear when Covey stops");
        }
    }
}
