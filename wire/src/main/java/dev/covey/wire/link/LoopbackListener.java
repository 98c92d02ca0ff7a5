package dev.covey.wire.link;

import dev.covey.model.net.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections on a loopback port for forwarding to another node. They are encrypted end to end, so other local
 * users gain nothing by connecting.
 */
record LoopbackListener(ServerSocket socket) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LoopbackListener.class);
    private static final int BACKLOG = 16;

    /** Takes ownership of an accepted socket. */
    @FunctionalInterface
    interface SocketHandler {
        void take(Socket socket) throws IOException;
    }

    /** Starts listening on a free port, using one of {@code threads}. */
    static LoopbackListener open(SocketHandler handler, Executor threads) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        LoopbackListener listener = new LoopbackListener(new ServerSocket(0, BACKLOG, loopback));
        threads.execute(() -> listener.accept(handler));
        return listener;
    }

    private void accept(SocketHandler handler) {
        while (!socket.isClosed()) {
            try {
                handler.take(socket.accept());
            } catch (IOException e) {
                if (!socket.isClosed()) {
                    LOG.warn("cannot accept a connection for another node: {}", e.toString());
                }
            }
        }
    }

    HostPort address() {
        return new HostPort(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("cannot close a local port", e);
        }
    }
}
