package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real file systems, of which no byte may tell a secret afterwards. */
@Tag("integration")
final class IdentityEraserTest {

    private static final List<String> SECRET_FILES = List.of(
            "etc/ssh/ssh_host_ed25519_key",
            "etc/machine-id",
            "root/.ssh/authorized_keys",
            "root/.bash_history",
            "home/a \"b\" !c/.ssh/id_rsa",
            "var/lib/postgresql/.ssh/id_rsa",
            "var/lib/cloud/instances/i-1/scripts/more/part-001",
            "var/log/cloud-init-output.log",
            "deleted");

    private final HostPrograms programs = HostPrograms.system();
    private Path directory;
    private ConfinedDisk disk;

    @BeforeEach
    void writeTree(@TempDir Path temporary) throws IOException {
        assumeTrue(programs.find("debugfs").isPresent(), "e2fsprogs is not installed");
        directory = temporary;
        disk = ConfinedDisk.in(directory);
        assumeTrue(programs.tryRun(disk.command(List.of("true")).toArray(String[]::new)), "no namespaces here");
        for (String name : SECRET_FILES) {
            write(name, "SECRET of " + name);
        }
        write("etc/ssh/sshd_config", "kept");
        Files.createSymbolicLink(directory.resolve("tree/var/lib/cloud/instance"), Path.of("instances/i-1"));
        shell("truncate -s 16M $d && chmod 666 $d");
    }

    @Test
    void eachPartitionLosesItsKeysAndKeepsTheRest() throws IOException {
        assumeTrue(programs.find("sfdisk").isPresent(), "fdisk is not installed");
        shell("""
                printf 'label: gpt\\n1MiB,1MiB\\n2MiB,8MiB\\n10MiB,4MiB\\n' | sfdisk -q --no-tell-kernel $d
                printf other | dd of=$d bs=1M seek=1 conv=notrunc
                mkfs.ext4 -qF -d tree -E offset=2097152,nodiscard $d 8M
                mkfs.ext2 -qF -d tree/var -E offset=10485760,nodiscard $d 4M
                debugfs -w -R 'rm deleted' $d?offset=2097152
                """);
        assertErased("$d?offset=2097152");
        assertThat(content()).contains("other");
    }

    @Test
    void aDiskWithoutPartitionsLosesThemAfterItsJournalIsReplayed() throws IOException {
        shell("""
                mkfs.ext4 -qF -b 1024 -d tree $d
                debugfs -w -R 'rm deleted' $d
                block=$(debugfs -R 'bmap root/.ssh/authorized_keys 0' $d 2>/dev/null)
                printf 'jo\\njw -b %s /dev/zero\\njc\\n' $block | debugfs -w -f- $d
                dumpe2fs -h $d | grep needs_recovery
                """);
        assertErased("$d");
    }

    @Test
    void aFileSystemThatCannotBeChangedGivesNoImage() throws IOException {
        shell("mkfs.ext4 -qF -d tree $d && debugfs -w -R 'feature FEATURE_R30' $d");
        assertThatThrownBy(new IdentityEraser(disk, programs)::erase).hasMessageContaining("e2fsck failed");
    }

    private void assertErased(String fileSystem) throws IOException {
        assertThat(content()).contains("SECRET of deleted");
        new IdentityEraser(disk, programs).erase();
        assertThat(content().lines().filter(line -> line.contains("SECRET")).count())
                .isZero();
        shell("e2fsck -fn %1$s && mkdir after && debugfs -R 'rdump / after' %1$s".formatted(fileSystem));
        assertThat(shell("cd after && find . ! -type d -printf '%p %s\\n' | sort")
                        .lines())
                .containsExactly("./etc/machine-id 0", "./etc/ssh/sshd_config 4");
        assertThat(directory.resolve("after/etc/ssh/sshd_config")).hasContent("kept");
    }

    private String content() throws IOException {
        return Files.readString(disk.file(), StandardCharsets.ISO_8859_1);
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve("tree").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private String shell(String script) throws IOException {
        return programs.output(
                "sh", "-ec", "PATH=$PATH:/sbin; cd %s; d=%s; %s".formatted(directory, disk.file(), script));
    }
}
