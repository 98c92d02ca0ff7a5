package dev.covey.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.compose.ComposeSource.ArchiveUse;
import dev.covey.model.Sha256Digests;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Packs real folders. */
@Timeout(60)
final class FolderArchiveTest {
    @TempDir
    Path directory;

    private Path folder(String name, String... files) throws IOException {
        Path folder = Files.createDirectory(directory.resolve(name));
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).resolveSibling(""));
            Files.writeString(folder.resolve(file), "content of " + file);
        }
        return folder;
    }

    private String digest(Path source) throws IOException {
        return FolderArchive.write(source, ArchiveUse.MOUNT, _ -> false, directory.resolve("archive"));
    }

    /** Returns the name, the mode and the target or content of each entry. */
    private List<String> entries(Path source, ArchiveUse use) throws IOException {
        Path file = directory.resolve("archive");
        String digest = FolderArchive.write(source, use, _ -> false, file);
        assertThat(digest)
                .isEqualTo(HexFormat.of().formatHex(Sha256Digests.newDigest().digest(Files.readAllBytes(file))));
        List<String> entries = new ArrayList<>();
        try (var tar = new TarArchiveInputStream(Files.newInputStream(file))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String content = new String(tar.readAllBytes(), StandardCharsets.UTF_8);
                entries.add("%s %o %s%s"
                        .formatted(entry.getName(), entry.getMode(), entry.getLinkName(), content)
                        .strip());
            }
        }
        return entries;
    }

    @Test
    void theSameFilesGiveTheSameDigestWhateverTheirOrderTimeAndUmask() throws IOException {
        String longName = "n".repeat(200);
        Path one = folder("one", "a", "b/c", longName);
        Path other = folder("other", longName, "b/c", "a");
        Files.setLastModifiedTime(other.resolve("a"), FileTime.fromMillis(1234));
        Files.setPosixFilePermissions(other.resolve("a"), PosixFilePermissions.fromString("rw-------"));

        assertThat(digest(other)).isEqualTo(digest(one));
    }

    @Test
    void otherContentAnotherNameOrTheRightToExecuteGiveAnotherDigest() throws IOException {
        Path folder = folder("one", "a");
        List<String> digests = new ArrayList<>(List.of(digest(folder)));

        Files.writeString(folder.resolve("a"), "content of b");
        digests.add(digest(folder));
        Files.move(folder.resolve("a"), folder.resolve("b"));
        digests.add(digest(folder));
        Files.setPosixFilePermissions(folder.resolve("b"), PosixFilePermissions.fromString("rwx------"));
        digests.add(digest(folder));

        assertThat(digests).doesNotHaveDuplicates();
    }

    @Test
    void symlinksAreNotFollowedAndPipesAreLeftOut() throws IOException {
        folder("private", "key");
        Path folder = folder("cloned");
        Files.createSymbolicLink(folder.resolve("file"), Path.of("../private/key"));
        Files.createSymbolicLink(folder.resolve("folder"), Path.of("../private"));
        Files.createSymbolicLink(folder.resolve("loop"), Path.of("."));
        ExternalProgram.of("mkfifo", "pipe").directory(folder).run(TimeLimit.of(Duration.ofMinutes(1)));

        assertThat(entries(folder, ArchiveUse.MOUNT))
                .containsExactly("./ 755", "./file 755 ../private/key", "./folder 755 ../private", "./loop 755 .");
    }

    @Test
    void aSingleFileHasAFixedName() throws IOException {
        assertThat(entries(folder("one", "a").resolve("a"), ArchiveUse.MOUNT))
                .containsExactly("./file 644 content of a");
    }

    @Test
    void theFirstContentOfAVolumeKeepsItsModesExceptSetuid() throws IOException {
        Path folder = folder("one", "a");
        Files.setAttribute(folder.resolve("a"), "unix:mode", 04700);

        assertThat(entries(folder, ArchiveUse.SEED)).contains("./a 700 content of a");
    }
}
