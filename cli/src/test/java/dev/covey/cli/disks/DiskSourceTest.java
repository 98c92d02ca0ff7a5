package dev.covey.cli.disks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads images that the real qemu-img has made. */
@Tag("integration")
final class DiskSourceTest {

    private final Path directory;

    DiskSourceTest(@TempDir Path directory) {
        this.directory = directory;
        Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/qemu-nbd")), "needs the package qemu-utils");
        run(
                "truncate -s 64M source; printf data | dd of=source bs=1M seek=33 conv=notrunc; mkdir in; cp source secret.vmdk");
    }

    private void run(String script) {
        String _ = SourceHost.LOCAL.output("sh", "-ec", "cd %s; %s".formatted(directory, script));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raw",
                "qcow2 -c",
                "qcow",
                "qed",
                "vdi",
                "vhdx",
                "vpc -o force_size",
                "parallels",
                "vmdk",
                "vmdk -o subformat=streamOptimized",
                "vmdk -o subformat=monolithicFlat",
                "vmdk -o subformat=twoGbMaxExtentSparse"
            })
    void everyFormatIsReadWithoutItsHoles(String format) {
        run("qemu-img convert -O %s source 'in/a disk.vmdk'".formatted(format));

        try (OpenDisk disk = new OpenDisk(DiskSource.local(directory.resolve("in/a disk.vmdk"), Optional.empty()))) {
            assertThat(disk.bytes()).isEqualTo(64 << 20);
            assertThat(disk.dataChunks().boxed().toList())
                    .contains(32L << 20)
                    .hasSizeLessThan(format.equals("vhdx") ? 33 : 4);
            assertThat(new String(disk.read(32 << 20), 1 << 20, 4, UTF_8)).isEqualTo("data");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "qemu-img create -f qcow2 -b $PWD/source -F raw in/disk",
                "qemu-img create -f qcow2 -o data_file=$PWD/data,data_file_raw=on in/disk 1M",
                "qemu-img create -f qed -b $PWD/source -F raw in/disk",
                "qemu-img create -f vmdk base.vmdk 1M; qemu-img create -f vmdk -b $PWD/base.vmdk -F vmdk in/disk",
                "describe 'RW 8 FLAT \"'$PWD'/secret.vmdk\" 0'",
                "describe 'RW 8 FLAT \"../secret.vmdk\" 0'",
                "describe 'RW\\n8 FLAT\\n\"../secret.vmdk\" 0'",
                "describe 'RW 8 FLAT \"nbd:localhost:1:x.vmdk\" 0'",
                "cp source in/id_rsa; describe 'RW 8 FLAT \"id_rsa\" 0'",
                "ln -s ../secret.vmdk in/link.vmdk; describe 'RW 8 FLAT \"link.vmdk\" 0'",
                "printf KDMV >in/inner.vmdk; truncate -s 1M in/inner.vmdk; describe 'RW 8 SPARSE \"inner.vmdk\"'"
            })
    void anImageThatNamesAnotherFileIsRefused(String script) {
        run("describe() { printf '# Disk\\nversion=1\\ncreateType=\"monolithicFlat\"\\n%b\\n' \"$1\" >in/disk; }; "
                + script);

        assertThatThrownBy(() -> DiskSource.local(directory.resolve("in/disk"), Optional.empty()))
                .hasMessageContaining("refers to another file");
    }

    @Test
    void aRawDiskStaysRawWhateverItsGuestHasWritten() {
        run("qemu-img create -f qcow2 -b $PWD/source -F raw in/disk.raw");

        assertThat(DiskSource.local(directory.resolve("in/disk.raw"), Optional.empty())
                        .format())
                .isEqualTo("raw");
    }
}
