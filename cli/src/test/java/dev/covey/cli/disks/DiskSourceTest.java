package dev.covey.cli.disks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "qcow2",
                "qcow2 -c",
                "qed",
                "vdi",
                "vhdx",
                "vpc",
                "parallels",
                "vmdk",
                "vmdk -o subformat=streamOptimized",
                "vmdk -o subformat=monolithicFlat",
                "vmdk -o subformat=twoGbMaxExtentSparse"
            })
    void halfOfAnImageIsRefused(String format) {
        run("head -c 20M /dev/urandom >source; qemu-img convert -O %s source in/disk.vmdk".formatted(format));
        run("f=in/$(ls -S in | head -1); truncate -s $(($(stat -c %s $f) / 2)) $f");

        assertThatThrownBy(() -> DiskSource.local(directory.resolve("in/disk.vmdk"), Optional.empty()))
                .hasMessageMatching(".*(incomplete or damaged|qemu-img has failed).*");
    }

    @ParameterizedTest
    @CsvSource({"ln -s ../source, is a link", "truncate -s 63M, smaller than the size of scsi0"})
    void aProxmoxDiskMustBeAFileOfItsSize(String make, String refusal) {
        run(make + " in/vm-9-disk-0.raw");
        var files = new ProxmoxSource.LocalFiles(directory, directory.resolve("in"), Map.of());

        assertThatThrownBy(() ->
                        files.locate(ProxmoxDisk.of("scsi0", Map.of("file", "local:9/vm-9-disk-0.raw", "size", "64M"))))
                .hasMessageContaining(refusal);
    }

    @Test
    void onAProxmoxHostOnlyALinkedCloneMayHaveABackingFile() {
        run(
                "mkdir 8 9; cp source 8/base-8-disk-0.raw; cd 9; qemu-img create -f qcow2 -b ../8/base-8-disk-0.raw -F raw clone");
        run("qemu-img create -f qcow2 -b ../source -F raw 9/hostile");

        assertThat(DiskSource.remote(SourceHost.LOCAL, directory + "/9/clone", "qcow2")
                        .format())
                .isEqualTo("qcow2");
        assertThatThrownBy(() -> DiskSource.remote(SourceHost.LOCAL, directory + "/9/hostile", "qcow2"))
                .hasMessageContaining("refers to another file");
    }

    @Test
    void aRawDiskThatIsInUseIsRefused() {
        run("qemu-nbd --fork --pid-file=pid --socket=$PWD/socket -f raw source >/dev/null 2>&1");
        try {
            assertThatThrownBy(() -> DiskSource.local(directory.resolve("source"), Optional.empty()))
                    .hasMessageContaining("Shut its virtual machine down");
        } finally {
            run("kill $(cat pid)");
        }
    }

    @Test
    void aWriteDuringTheCopyIsNoticed() {
        run("touch -d yesterday source");
        try (OpenDisk disk = new OpenDisk(DiskSource.local(directory.resolve("source"), Optional.empty()))) {
            disk.requireUnchanged();
            run("printf more | dd of=source conv=notrunc");
            assertThatThrownBy(disk::requireUnchanged).hasMessageContaining("has changed");
        }
    }

    @Test
    void aRawDiskStaysRawWhateverItsGuestHasWritten() {
        run("qemu-img create -f qcow2 -b $PWD/source -F raw in/disk.raw");

        assertThat(DiskSource.local(directory.resolve("in/disk.raw"), Optional.empty())
                        .format())
                .isEqualTo("raw");
    }
}
