package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks archives of files, which anybody who may deploy a project can craft. */
final class FileArchivesTest {
    private static final Map<String, Byte> TYPES = Map.of(
            "file", TarConstants.LF_NORMAL,
            "directory", TarConstants.LF_DIR,
            "symlink", TarConstants.LF_SYMLINK,
            "hardlink", TarConstants.LF_LINK,
            "character", TarConstants.LF_CHR,
            "block", TarConstants.LF_BLK,
            "pipe", TarConstants.LF_FIFO);

    @TempDir
    Path directory;

    /** Checks entries such as {@code symlink a /etc; file b}, and returns the name, mode and owner of each copy. */
    private List<String> copy(String entries, String mounted, boolean keepsModes) throws IOException {
        Path archive = directory.resolve("archive");
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(archive))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (String line : entries.split("; ", -1)) {
                String[] words = line.split(" ", -1);
                var entry = new TarArchiveEntry(words[1], Objects.requireNonNull(TYPES.get(words[0])), true);
                entry.setLinkName(words.length > 2 ? words[2] : "");
                entry.setMode(06700);
                entry.setIds(Integer.MAX_VALUE, 33);
                tar.putArchiveEntry(entry);
                tar.closeArchiveEntry();
            }
        }
        FileArchives.copyChecked(archive, directory.resolve("copy"), mounted, keepsModes);
        List<String> copied = new ArrayList<>();
        try (var tar = new TarArchiveInputStream(Files.newInputStream(directory.resolve("copy")))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                copied.add("%s %o %d:%d"
                        .formatted(entry.getName(), entry.getMode(), entry.getLongUserId(), entry.getLongGroupId()));
            }
        }
        return copied;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file ../escape",
                "directory ../",
                "directory a/; file a/../../escape",
                "directory a/; directory a/../",
                "file /etc/passwd",
                "symlink a /etc; file a/passwd",
                "symlink a /etc; file ./a/.//passwd",
                "symlink a /etc; directory a/; file a/passwd",
                "directory a/; symlink a /etc; file a/passwd",
                "symlink a /etc/passwd; file ./a",
                "symlink . /etc",
                "file a; hardlink b a",
                "hardlink a /etc/passwd",
                "character a",
                "block a",
                "pipe a",
                "file a; file a"
            })
    void aHostileArchiveIsRefused(String entries) {
        assertThatThrownBy(() -> copy(entries, "", false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("unusable entry");
    }

    @ParameterizedTest
    @ValueSource(strings = {"symlink file /etc/shadow", "directory file/", "file other"})
    void aMountedEntryMustBeARegularFile(String entries) {
        assertThatThrownBy(() -> copy(entries, "file", false)).isInstanceOf(IOException.class);
    }

    @Test
    void anAbsoluteNameStaysBelowTheRoot() throws IOException {
        assertThat(copy("directory /etc/; file /etc/passwd", "", false))
                .containsExactly("./etc/ 755 0:33", "./etc/passwd 700 0:33");
    }

    @Test
    void aVolumesFilesKeepTheirModesButNoSetuidAndNoOwnerOutsideTheContainersRange() throws IOException {
        assertThat(copy("directory ./; file ./file; symlink ./link /etc", "file", true))
                .containsExactly("./ 700 0:33", "./file 700 0:33", "./link 700 0:33");
    }
}
