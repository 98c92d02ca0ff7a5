package dev.covey.node.health;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the node's health to each client of a Unix socket and closes the connection; it reads nothing. Only the data
 * directory's owner can connect. Safe from any thread.
 */
public final class HealthServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HealthServer.class);

    private final Path path;
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

    /** Starts to serve. If the path cannot be a socket, the node runs without one. */
    public HealthServer(Path path, Supplier<NodeHealth> health, Executor executor) throws IOException {
        this.path = path;
        try {
            Files.deleteIfExists(path);
            server.bind(UnixDomainSocketAddress.of(path));
            executor.execute(() -> serve(health));
        } catch (IOException e) {
            LOG.info("'covey doctor' cannot ask this process: {}", e.getMessage());
        }
    }

    private void serve(Supplier<NodeHealth> health) {
        while (server.isOpen()) {
            // The answer fits into the socket's buffer, so no client can block this loop.
            try (SocketChannel client = server.accept()) {
                client.write(ByteBuffer.wrap(health.get().toBytes()));
            } catch (IOException e) {
                TaskRunner.pause(Duration.ofMillis(50));
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(path);
    }
}
