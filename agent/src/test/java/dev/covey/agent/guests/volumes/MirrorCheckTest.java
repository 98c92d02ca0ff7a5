package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares a disk with its mirror over a real connection. */
@Timeout(60)
final class MirrorCheckTest {

    private static final int SIZE = 70 * DiskFiles.BLOCK_BYTES + 512;

    private final TaskRunner tasks = new TaskRunner("test");
    private Path disk = Path.of("");
    private Path mirror = Path.of("");

    @FunctionalInterface
    private interface Writes {
        void run() throws IOException;
    }

    @BeforeEach
    void createDisks(@TempDir Path directory) throws IOException {
        disk = directory.resolve("disk");
        mirror = directory.resolve("mirror");
        for (Path each : List.of(disk, mirror)) {
            DiskFiles.extend(each, SIZE);
            write(each, 5, "data");
        }
    }

    @AfterEach
    void stop() {
        tasks.close();
    }

    private static void write(Path file, long offset, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(StandardCharsets.UTF_8.encode(text), offset);
        }
    }

    private boolean matches(Writes beforeThePause) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            tasks.executeHeavy(() -> {
                try (TransferChannel channel = new TransferChannel(accepted, accepted)) {
                    MirrorCheck.serve(mirror, channel);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            MirrorCheck check = new MirrorCheck(disk, SIZE, new TransferChannel(client, client));
            check.begin((_, _) -> {});
            beforeThePause.run();
            return check.finish();
        }
    }

    @Test
    void lateWritesDoNotCountAsAMismatch() throws IOException {
        for (long offset = 0; offset < SIZE; offset += DiskFiles.BLOCK_BYTES) {
            write(disk, offset, "new");
        }
        assertThat(matches(() -> DiskFiles.copy(disk, mirror))).isTrue();
    }

    @Test
    void oneWrongByteIsFoundAnywhere() throws IOException {
        for (long offset : List.of(0L, 64L * DiskFiles.BLOCK_BYTES - 1, 64L * DiskFiles.BLOCK_BYTES, SIZE - 1L)) {
            write(mirror, offset, "x");
            assertThat(matches(() -> {})).as("at %d", offset).isFalse();
            write(mirror, offset, "\0");
            assertThat(matches(() -> {})).isTrue();
        }
    }
}
