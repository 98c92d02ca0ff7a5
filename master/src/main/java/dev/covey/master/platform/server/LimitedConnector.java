package dev.covey.master.platform.server;

import dev.covey.pki.tls.PeerIdentity;
import dev.covey.pki.x509.PeerName;
import dev.covey.runtime.task.OnDemandTimer;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.ProxyConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.jspecify.annotations.Nullable;

/** A TCP listener that tracks each connection, below TLS, with a {@link ClientConnection}. */
final class LimitedConnector extends ServerConnector {

    private static final Duration DEADLINE_CHECK = Duration.ofMillis(500);

    private final Map<SocketChannel, ClientConnection> clients = new ConcurrentHashMap<>();

    /** Jetty creates an end point some time after it has accepted the connection. */
    private final Map<SocketChannel, LimitedEndPoint> endPoints = new ConcurrentHashMap<>();

    private final ClientLimits limits;
    private final OnDemandTimer deadlines;

    LimitedConnector(Server server, ClientLimits limits, TaskRunner tasks, ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
        this.deadlines = tasks.whileNeeded(DEADLINE_CHECK, this::closeOverdue);
        this.limits = limits;
        addBean(new NodeRecognizer());
    }

    /**
     * Closing the listening socket is enough to end the accepting thread. If an interrupt arrives together with a
     * connection, the JDK's {@code accept} throws, and leaves that connection open without an owner.
     */
    @Override
    protected void interruptAcceptors() {}

    /** Jetty forgets a connection that it accepts while it stops. Its client would wait for an answer forever. */
    @Override
    protected void doStop() throws Exception {
        try {
            super.doStop();
        } finally {
            clients.keySet().forEach(this::disconnect);
        }
    }

    /** Returns the connection of an end point; empty if it belongs to the Unix socket. */
    static Optional<ClientConnection> clientOf(EndPoint endPoint) {
        return belowTls(endPoint) instanceof LimitedEndPoint limited ? Optional.of(limited.client) : Optional.empty();
    }

    private static EndPoint belowTls(EndPoint endPoint) {
        return endPoint instanceof EndPoint.Wrapper layer ? belowTls(layer.unwrap()) : endPoint;
    }

    /**
     * Applies the limits to the client that a PROXY header names, instead of to the relay. Call it before the start.
     */
    void acceptProxyHeaders() {
        addFirstConnectionFactory(new ProxyConnectionFactory(getDefaultProtocol()));
        addBean(new RelayedClients());
    }

    /** Closes connections that have missed a deadline. Jetty only measures time without a byte. */
    private boolean closeOverdue() {
        clients.forEach((channel, client) -> {
            client.releaseFrames();
            if (client.isOverdue()) {
                disconnect(channel);
            }
        });
        return isRunning() && !clients.isEmpty();
    }

    /** See {@link EmbeddedHttpServer#disconnectNodes}. */
    void disconnectNodes(Predicate<String> gone) {
        for (LimitedEndPoint endPoint : endPoints.values()) {
            if (endPoint.node.filter(gone).isPresent()) {
                if (endPoint.foundGone) {
                    disconnect(endPoint.getChannel());
                }
                endPoint.foundGone = true;
            }
        }
    }

    /** Runs on the accepting thread, before Jetty spends anything on the connection. */
    @Override
    protected void configure(Socket socket) {
        SocketChannel channel = socket.getChannel();
        ClientConnection client = new ClientConnection(channel, limits, () -> disconnect(channel));
        clients.put(channel, client);
        deadlines.start();
        // This thread may outlast doStop.
        if (client.admit() && isRunning()) {
            super.configure(socket); // sets TCP_NODELAY
        } else {
            disconnect(channel);
        }
    }

    @Override
    protected SocketChannelEndPoint newEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key)
            throws IOException {
        ClientConnection client = clients.get(channel);
        if (client == null) {
            throw new ClosedChannelException();
        }
        LimitedEndPoint endPoint = new LimitedEndPoint(channel, selector, key, client);
        endPoint.setIdleTimeout(getIdleTimeout());
        return endPoint;
    }

    private void disconnect(SocketChannel channel) {
        IO.close(channel);
        LimitedEndPoint endPoint = endPoints.remove(channel);
        if (endPoint != null) {
            // This runs callbacks, and the caller may hold the TLS lock of another connection.
            getExecutor().execute(() -> endPoint.close(new ClosedChannelException()));
        }
        Optional.ofNullable(clients.remove(channel)).ifPresent(ClientConnection::closed);
    }

    /** Runs between the PROXY header and the TLS handshake, which is the expensive part of a connection. */
    private final class RelayedClients implements Connection.Listener {
        @Override
        public void onOpened(Connection connection) {
            if (connection.getEndPoint() instanceof ProxyConnectionFactory.ProxyEndPoint relayed
                    && relayed.getRemoteSocketAddress() instanceof InetSocketAddress source
                    && belowTls(relayed) instanceof LimitedEndPoint endPoint
                    && !endPoint.client.relayedFrom(source.getAddress())) {
                disconnect(endPoint.getChannel());
                connection.close();
            }
        }
    }

    /** The handshake verifies a client certificate, so showing one authenticates a node. */
    private static final class NodeRecognizer implements SslHandshakeListener {
        @Override
        public void handshakeSucceeded(Event event) {
            if (belowTls(event.getEndPoint()) instanceof LimitedEndPoint endPoint) {
                endPoint.node = PeerIdentity.of(event.getSSLEngine().getSession())
                        .map(PeerIdentity::name)
                        .filter(name -> name.kind() == PeerName.Kind.NODE)
                        .map(PeerName::id);
                endPoint.node.ifPresent(_ -> endPoint.client.authenticated());
            }
        }
    }

    private final class LimitedEndPoint extends SocketChannelEndPoint {
        private final ClientConnection client;
        private volatile Optional<String> node = Optional.empty();
        private volatile boolean foundGone;

        LimitedEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key, ClientConnection client) {
            super(channel, selector, key, LimitedConnector.this.getScheduler());
            this.client = client;
        }

        @Override
        public void onOpen() {
            super.onOpen();
            endPoints.put(getChannel(), this);
            if (!getChannel().isOpen()) {
                disconnect(getChannel());
            }
        }

        @Override
        @SuppressWarnings("ThreadPriorityCheck") // nothing preempts a virtual thread
        public int fill(ByteBuffer buffer) throws IOException {
            int bytes = super.fill(buffer);
            if (bytes > 0 && !client.received(bytes)) {
                disconnect(getChannel());
            }
            // A client that never stops sending would keep the carrier from all other threads.
            if (bytes > 0 && buffer.limit() == buffer.capacity()) {
                Thread.yield();
            }
            return bytes;
        }

        @Override
        public void onClose(@Nullable Throwable cause) {
            endPoints.remove(getChannel());
            disconnect(getChannel());
            super.onClose(cause);
        }
    }
}
