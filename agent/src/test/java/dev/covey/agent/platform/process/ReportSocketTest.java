package dev.covey.agent.platform.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The socket on which a daemon reports, with a client that behaves like HAProxy. */
final class ReportSocketTest {

    private static final Duration BOUND = Duration.ofSeconds(30);

    /** The race is narrow, so the test repeats it. */
    @Test
    void aDaemonThatReconnectsAtOnceKeepsNoConnectionToAClosedSocket(@TempDir Path directory) throws Exception {
        Path path = directory.resolve("reports");
        for (int round = 0; round < 500; round++) {
            BlockingQueue<String> lines = new LinkedBlockingQueue<>();
            Thread daemon = Thread.ofPlatform().daemon().unstarted(() -> reportUntilRefused(path));
            try (TaskRunner tasks = new TaskRunner("reports");
                    ReportSocket _ = new ReportSocket(path, tasks, lines::add)) {
                daemon.start();
                assertThat(lines.poll(BOUND.toSeconds(), TimeUnit.SECONDS)).isEqualTo("line");
            }
            assertThat(daemon.join(BOUND)).as("refused in round %d", round).isTrue();
        }
    }

    private static void reportUntilRefused(Path path) {
        try {
            while (true) {
                try (SocketChannel connection = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
                    connection.write(US_ASCII.encode("line\n"));
                    connection.read(ByteBuffer.allocate(1));
                }
            }
        } catch (IOException _) {
            // Nobody listens any more.
        }
    }
}
