package dev.covey.master.platform.server;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;

/**
 * The embedded HTTP server: listens on one address and passes each request, on a virtual thread, to a handler that must
 * not throw. Thread-safe.
 */
public final class EmbeddedHttpServer implements AutoCloseable {

    /** Linux keeps this many connections waiting (net.core.somaxconn) by default. */
    private static final int BACKLOG = 4096;

    /** These threads only accept, select and close. */
    private static final int MAX_PLATFORM_THREADS = 5;

    private final Server server;
    private final Optional<LimitedConnector> tcp;

    /**
     * Where and how to listen.
     *
     * @param port 0 for any free one
     * @param tls absent for plain HTTP/1.1; a context whose key manager reads the present certificate at each handshake
     *     renews it without a restart
     */
    public record Listen(String host, int port, Optional<SSLContext> tls, HttpLimits bounds, ListenerPolicy policy) {
        /** Listens with the default policy. */
        public Listen(String host, int port, Optional<SSLContext> tls, HttpLimits bounds) {
            this(host, port, tls, bounds, ListenerPolicy.DEFAULT);
        }

        /** Returns a copy with another port and policy. */
        public Listen with(int otherPort, ListenerPolicy otherPolicy) {
            return new Listen(host, otherPort, tls, bounds, otherPolicy);
        }
    }

    private EmbeddedHttpServer(Connector connector) throws IOException {
        server = connector.getServer();
        server.addConnector(connector);
        try {
            server.start();
        } catch (Exception e) {
            LifeCycle.stop(server);
            throw new IOException(e.getMessage(), e);
        }
        tcp = connector instanceof LimitedConnector limited ? Optional.of(limited) : Optional.empty();
    }

    /**
     * Listens on a TCP port.
     *
     * @throws UncheckedIOException if the address is taken
     */
    public static EmbeddedHttpServer start(
            Listen listen, Function<ApiRequest, ApiResponse> handler, Clock clock, TaskRunner tasks) {
        HttpLimits limits = listen.bounds();
        ConnectionFactory[] protocols = listen.tls()
                .map(tls -> HttpProtocols.secure(tls, limits, listen.policy().servesNodes()))
                .orElseGet(() -> HttpProtocols.plain(limits));
        var connector = new LimitedConnector(
                server(handler, tasks), new ClientLimits(limits, listen.policy(), clock), tasks, protocols);
        if (listen.policy().behindRelay()) {
            connector.acceptProxyHeaders();
        }
        connector.setHost(listen.host());
        connector.setPort(listen.port());
        connector.setAcceptQueueSize(BACKLOG);
        connector.setIdleTimeout(limits.idle().toMillis());
        try {
            return new EmbeddedHttpServer(connector);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Serves HTTP/1.1 without TLS on a Unix socket, and replaces a socket file that a killed process left behind.
     * Requests appear to come from loopback.
     *
     * @param socket in a directory that only its owner can enter
     * @throws IOException if the path is too long for a socket or its file system has no sockets
     */
    public static EmbeddedHttpServer start(Path socket, Function<ApiRequest, ApiResponse> handler, TaskRunner tasks)
            throws IOException {
        Files.deleteIfExists(socket);
        var connector = new UnixSocketConnector(server(handler, tasks), HttpProtocols.plain(HttpLimits.PUBLIC));
        connector.setUnixDomainPath(socket);
        connector.setAcceptQueueSize(BACKLOG);
        connector.setIdleTimeout(HttpLimits.PUBLIC.idle().toMillis());
        return new EmbeddedHttpServer(connector);
    }

    private static Server server(Function<ApiRequest, ApiResponse> handler, TaskRunner tasks) {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_PLATFORM_THREADS, 1);
        threads.setName("http");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        threads.setVirtualThreadsExecutor(tasks);
        // Jetty can release a buffer twice (its issue 12939). From a pool, two connections would then share it.
        ByteBufferPool buffers = ByteBufferPool.NON_POOLING;
        Server server = new Server(threads, new ScheduledExecutorScheduler("http-timer", true), buffers);
        server.setHandler(new JettyHandler(handler, tasks));
        server.setErrorHandler(
                (request, response, callback) -> new JettyExchange(request, response, callback).sendError());
        return server;
    }

    /** The TCP port that it listens on. */
    public int port() {
        return tcp.orElseThrow().getLocalPort();
    }

    /**
     * Closes the connections of removed nodes. Call it periodically: a connection is closed by the second call that
     * finds its node removed, so the node can learn why first.
     */
    public void disconnectNodes(Predicate<String> gone) {
        tcp.ifPresent(connector -> connector.disconnectNodes(gone));
    }

    @Override
    public void close() {
        // Jetty does not finish stopping on an interrupted thread.
        boolean interrupted = Thread.interrupted();
        try {
            LifeCycle.stop(server);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
