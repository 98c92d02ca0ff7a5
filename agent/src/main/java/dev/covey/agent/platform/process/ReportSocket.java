package dev.covey.agent.platform.process;

import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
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

    /** Held for as long as connections are accepted. */
    private final Object accepting = new Object();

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

    /** Stops listening, and then ends the connections. The executor's threads may be interrupted afterwards. */
    @Override
    public void close() {
        try {
            server.close();
            // A daemon reconnects as soon as its connection ends. A waiting accept could still take the new one, and
            // the JDK leaks it if that thread is interrupted. The daemon would then report to nobody for ever.
            synchronized (accepting) {
                for (SocketChannel each : open) {
                    each.close();
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot close a report socket", e);
        }
    }

    private void accept() {
        synchronized (accepting) {
            while (server.isOpen()) {
                try {
                    admit(server.accept());
                } catch (ClosedChannelException e) {
                    return;
                } catch (IOException e) {
                    LOG.debug("cannot accept a connection", e);
                    TaskRunner.pause(AFTER_FAILURE); // avoids spinning when file descriptors run out
                }
            }
        }
    }

    private void admit(SocketChannel channel) throws IOException {
        if (open.size() >= MAX_CONNECTIONS) {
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
