package dev.covey.agent.guests.archives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.platform.host.HostPrograms;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives of two sparse disks and a small file. */
@Timeout(60)
final class ArchiveSourceTest {
    private final Path directory;
    private final Map<String, Path> entries = new LinkedHashMap<>();

    ArchiveSourceTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        for (String name : List.of("disk-0.raw", "disk-1.raw")) {
            entries.put(name, directory.resolve(name));
            DiskFiles.extend(directory.resolve(name), 16 << 20);
        }
        entries.put("root.tar", Files.writeString(directory.resolve("root.tar"), "files"));
        write(1 << 20, 2 << 20);
        write(9 << 20, 5);
    }

    private void write(long offset, int length) throws IOException {
        byte[] data = new byte[length];
        new Random(offset).nextBytes(data);
        try (FileChannel file = FileChannel.open(directory.resolve("disk-0.raw"), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(data), offset);
        }
    }

    private void assertHasTheEntries(byte[] archive) throws IOException {
        Path own = Files.createTempDirectory(directory, "own");
        Path gnu = Files.createTempDirectory(directory, "gnu");
        HostPrograms.system()
                .output(
                        "tar",
                        "-C",
                        gnu.toString(),
                        "-xf",
                        Files.write(own.resolve("all"), archive).toString());
        TarArchiveInputStream tar = ArchiveFormat.open(new ByteArrayInputStream(archive));
        for (String name : entries.keySet()) {
            assertThat(ArchiveFormat.next(tar)).isEqualTo(name);
            assertThat(Files.mismatch(ArchiveFormat.extract(tar, own.resolve(name)), directory.resolve(name)))
                    .as(name)
                    .isEqualTo(-1);
            assertThat(Files.mismatch(gnu.resolve(name), directory.resolve(name)))
                    .as(name)
                    .isEqualTo(-1);
        }
        assertThat(ArchiveFormat.next(tar)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void coveyAndGnuTarReadBothFormats(boolean sparse) throws IOException {
        assertHasTheEntries(new ArchiveSource(entries, sparse, ArchiveSource.LaterEntries.NONE).readAllBytes());
    }

    @Test
    void aTerabyteOfHolesCostsNothing() throws IOException {
        DiskFiles.extend(directory.resolve("disk-0.raw"), 1L << 40);
        DiskFiles.extend(directory.resolve("disk-1.raw"), 1L << 40);
        TarArchiveInputStream tar =
                ArchiveFormat.open(new ArchiveSource(entries, true, ArchiveSource.LaterEntries.NONE));
        assertThat(ArchiveFormat.next(tar)).isEqualTo("disk-0.raw");
        assertThat(ArchiveFormat.next(tar)).isEqualTo("disk-1.raw");
        assertThat(ArchiveFormat.extract(tar, directory.resolve("copy"))).hasSize(1L << 40);
        assertThat(ArchiveFormat.next(tar)).isEqualTo("root.tar");
        assertThat(tar).hasContent("files");
    }

    private byte[] encode() throws IOException {
        try (var encoder = new DifferenceEncoder(
                new ArchiveSource(entries, true, ArchiveSource.LaterEntries.NONE),
                directory.resolve("last"),
                directory,
                "0123456789ab")) {
            return encoder.readAllBytes();
        }
    }

    private static byte[] decode(byte[] difference, byte[] base) throws IOException {
        return new DifferenceDecoder(new ByteArrayInputStream(difference), () -> new ByteArrayInputStream(base))
                .readAllBytes();
    }

    @Test
    void aSecondBackupSendsOnlyWhatHasChangedAndChecksTheRest() throws IOException {
        byte[] first = decode(encode(), new byte[0]);
        write(0, 1);
        write(2 << 20, 100);

        byte[] difference = encode();

        assertThat(difference.length).isLessThan(3 * DiskFiles.BLOCK_BYTES);
        assertHasTheEntries(decode(difference, first));
        first[100_000]++;
        for (byte[] base : List.of(first, new byte[0])) {
            assertThatThrownBy(() -> decode(difference, base)).isInstanceOf(UnreadableBaseException.class);
        }
    }
}
