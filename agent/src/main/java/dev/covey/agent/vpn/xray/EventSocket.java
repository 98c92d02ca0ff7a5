package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.TcpFlow;
import dev.covey.agent.vpn.log.ConnectionLog;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Receives the VPN core's connection webhooks on a Unix socket: one HTTP POST per connection or multiplexed request.
 * Destinations go only to the {@link ConnectionLog}.
 */
final class EventSocket implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventSocket.class);
    private static final int MAX_LINE = 8_192;
    private static final int MAX_LINES = 64;
    private static final int MAX_BODY = 65_536;
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);
    private static final int MAX_CONNECTIONS = 2_048;
    private static final byte[] SEEN = "HTTP/1.1 204 No Content\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** Receives each reported connection, on many threads. */
    @FunctionalInterface
    interface Sink {
        void opened(TcpFlow flow, UserConnections.Owner owner, CoreTag listener);
    }

    private final ServerSocketChannel server;
    private final Executor executor;
    private final Sink sink;
    private final ConnectionLog log;
    private final Set<SocketChannel> open = ConcurrentHashMap.newKeySet();

    EventSocket(Path path, Executor executor, Sink sink, ConnectionLog log) throws IOException {
        this.log = log;
        this.executor = executor;
        this.sink = sink;
        Files.deleteIfExists(path);
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(path), MAX_CONNECTIONS);
        // A running core has its own user, who owns the directory.
        Files.setOwner(path, Files.getOwner(path.resolveSibling(".")));
        executor.execute(this::accept);
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (SocketChannel each : open) {
            each.close();
        }
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel channel = server.accept();
                if (open.size() >= MAX_CONNECTIONS) {
                    channel.close();
                } else {
                    open.add(channel);
                    executor.execute(() -> serve(channel));
                }
            } catch (IOException e) {
                LOG.debug("cannot accept a connection", e);
                TaskRunner.pause(AFTER_FAILURE); // avoids spinning when file descriptors run out
            }
        }
    }

    private void serve(SocketChannel channel) {
        try (channel;
                InputStream in = new BufferedInputStream(Channels.newInputStream(channel));
                OutputStream out = Channels.newOutputStream(channel)) {
            Optional<byte[]> body = post(in);
            while (body.isPresent()) {
                take(body.get());
                out.write(SEEN);
                body = post(in);
            }
        } catch (IOException | NumberFormatException e) {
            LOG.debug("an event connection closed", e);
        } finally {
            open.remove(channel);
        }
    }

    /** Returns the body of the next request; empty if the connection is closed. */
    private static Optional<byte[]> post(InputStream in) throws IOException {
        int length = 0;
        for (int lines = 0; lines < MAX_LINES; lines++) {
            String line = line(in);
            if (line == null) {
                return Optional.empty();
            }
            String lower = line.toLowerCase(Locale.ROOT);
            if (lower.startsWith("content-length:")) {
                length =
                        Integer.parseInt(lower.substring(lower.indexOf(':') + 1).strip());
            }
            if (line.isEmpty()) {
                return body(in, length);
            }
        }
        throw new IOException("too many header lines");
    }

    private static Optional<byte[]> body(InputStream in, int length) throws IOException {
        if (length < 0 || length > MAX_BODY) {
            throw new IOException("a body of " + length + " bytes");
        }
        byte[] body = in.readNBytes(length);
        return body.length == length ? Optional.of(body) : Optional.empty();
    }

    private static @Nullable String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                return null;
            }
            if (line.length() >= MAX_LINE) {
                throw new IOException("header line too long");
            }
            line.append((char) c);
        }
        return line.toString().stripTrailing();
    }

    private void take(byte[] body) {
        try {
            JsonNode event = Json.readTree(body);
            Optional<CoreTag> tag = CoreTag.parse(event.path("inboundTag").asString(""));
            String email = event.path("email").asString("");
            if (tag.isPresent() && email.matches("[0-9]{1,18}")) {
                if (!event.path("outboundTag").asString("").equals(BaseConfig.BLOCK)) {
                    log.record(
                            tag.get().id(),
                            Long.parseLong(email),
                            event.path("originalTarget").asString(""));
                }
                TcpFlow flow = new TcpFlow(
                        local(event.path("inboundLocal").asString("")),
                        address(event.path("source").asString("")));
                sink.opened(
                        flow,
                        new UserConnections.Owner(
                                Long.parseLong(email), tag.get().id()),
                        tag.get());
            }
        } catch (ProblemException | IOException e) {
            LOG.warn("cannot parse a connection event from the core");
        }
    }

    /** For gRPC the core reports 0.0.0.0:0. */
    private static InetSocketAddress local(String text) throws IOException {
        return text.endsWith(":0") ? new InetSocketAddress(0) : address(text);
    }

    // Only literal addresses: nothing is looked up.
    private static InetSocketAddress address(String text) throws IOException {
        HostPort port = HostPort.parse("address", text, 0);
        InetAddress host = HostLiterals.parse(port.host()).orElseThrow(() -> new IOException("not an IP address"));
        return new InetSocketAddress(host, port.port());
    }
}
