package dev.covey.agent.platform.process;

import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the lines that a daemon reports to the agent on a Unix socket. Thread-safe. */
public final class ReportSocket implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReportSocket.class);
    private static final int MAX_LINE = 8_192;
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);
    private static final int MAX_CONNECTIONS = 256;

    private final ServerSocketChannel server;
    private final Executor executor;
    private final Consumer<String> sink;
    private final Set<SocketChannel> open = ConcurrentHashMap.newKeySet();

    /**
     * Starts to listen.
     *
     * @param path in the daemon's directory, outside the part that the daemon can write
     * @param sink gets each line of up to 8 KiB, decoded as ISO 8859-1, on several threads
     */
    public ReportSocket(Path path, Executor executor, Consumer<String> sink) throws IOException {
        this.executor = executor;
        this.sink = sink;
        Files.deleteIfExists(path);
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(path), MAX_CONNECTIONS);
        // A running daemon has its own user, who owns the directory.
        Files.setOwner(path, Files.getOwner(path.resolveSibling(".")));
        executor.execute(this::accept);
    }

    @Override
    public synchronized void close() {
        try {
            server.close();
            for (SocketChannel each : open) {
                each.close();
            }
        } catch (IOException e) {
            LOG.debug("cannot close a report socket", e);
        }
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                admit(server.accept());
            } catch (IOException e) {
                LOG.debug("cannot accept a connection", e);
                TaskRunner.pause(AFTER_FAILURE); // avoids spinning when file descriptors run out
            }
        }
    }

    /**
     * A daemon reconnects at once when {@link #close} ends its connection, and a waiting accept may still return it.
     */
    private synchronized void admit(SocketChannel channel) throws IOException {
        if (!server.isOpen() || open.size() >= MAX_CONNECTIONS) {
            channel.close();
        } else {
            open.add(channel);
            executor.execute(() -> serve(channel));
        }
    }

    private void serve(SocketChannel channel) {
        try (channel;
                InputStream in = new BufferedInputStream(Channels.newInputStream(channel))) {
            for (String line = line(in); line != null; line = line(in)) {
                sink.accept(line);
            }
        } catch (IOException e) {
            LOG.debug("a connection closed", e);
        } finally {
            open.remove(channel);
        }
    }

    private static @Nullable String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                return null;
            }
            if (line.length() >= MAX_LINE) {
                throw new IOException("line too long");
            }
            line.append((char) c);
        }
        return line.toString().stripTrailing();
    }
}
