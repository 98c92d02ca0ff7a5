package dev.covey.model.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DurableFilesTest {

    @TempDir
    Path temp;

    @Test
    void aFailedWriteLeavesTheOldContentAndNoOtherFile() throws IOException {
        Path file = temp.resolve("unit");
        DurableFiles.write(file, "old", "rw-r--r--");
        DurableFiles.Content failing = out -> {
            out.write(new byte[100_000]);
            throw new IOException("No space left on device");
        };
        assertThatThrownBy(() -> DurableFiles.write(file, failing)).hasMessageContaining("space");
        assertThat(file).hasContent("old");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(temp.toFile().list()).containsExactly("unit");
    }

    @Test
    void aLinkToADirectoryIsRedirectedAndDeletedWithoutTouchingItsTargets() throws IOException {
        Path first = DurableFiles.createDirectories(temp.resolve("versions/1"));
        Path second = DurableFiles.createPrivateDirectories(temp.resolve("versions/2"));
        DurableFiles.write(second.resolve("program"), new byte[1]);
        Path link = temp.resolve("current");
        DurableFiles.symlink(link, first);
        DurableFiles.symlink(link, second);
        assertThat(Files.readSymbolicLink(link)).isEqualTo(second);
        DurableFiles.deleteTree(link);
        assertThat(first).isEmptyDirectory();
        assertThat(second.resolve("program")).exists();
    }
}
