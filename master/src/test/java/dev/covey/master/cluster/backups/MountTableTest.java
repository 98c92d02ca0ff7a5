package dev.covey.master.cluster.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MountTableTest {

    private static final String ROOT = "20 1 8:1 / / rw - ext4 /dev/sda1 rw";
    private static final String SANDBOX = "21 20 8:1 /srv /srv rw - ext4 /dev/sda1 rw";
    private static final String DISK = "22 20 8:17 / /mnt/my\\040disk rw - ext4 /dev/sdb1 rw";
    private static final Path TARGET = Path.of("/mnt/my disk/covey");

    @Test
    void aTargetIsRefusedWhileTheDiskThatItWasOnIsNotMounted() throws IOException {
        MountTable before = new MountTable(List.of(ROOT, SANDBOX, DISK), List.of());
        Optional<String> known = before.ownMountPoint(TARGET);
        before.requireMounted(TARGET, known);
        assertThat(before.ownMountPoint(Path.of("/srv/backups"))).isEmpty();

        MountTable after = new MountTable(List.of(ROOT), List.of());
        assertThatThrownBy(() -> after.requireMounted(TARGET, known))
                .hasMessageStartingWith("/mnt/my disk is not mounted");
        after.requireMounted(Path.of("/mnt/my disk2"), known);
    }

    @Test
    void aDiskThatFstabListsMustBeMountedToo() throws IOException {
        List<String> fstab = List.of("# /dev/sdc1 /mnt ext4", "", "/dev/sdb1\t/mnt/my\\040disk/ ext4 nofail 0 2");

        new MountTable(List.of(ROOT, DISK), fstab).requireMounted(TARGET, Optional.empty());
        assertThatThrownBy(() -> new MountTable(List.of(ROOT), fstab).requireMounted(TARGET, Optional.empty()))
                .hasMessageContaining("is not mounted");
    }
}
