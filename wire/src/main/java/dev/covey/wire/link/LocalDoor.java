package dev.covey.wire.link;

import dev.covey.model.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections on a loopback port for forwarding to another node. They are encrypted end to
 * end, so other local users gain nothing by connecting.
 */
record LocalDoor(ServerSocket socket) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalDoor.class);
    private static final int WAITING = 16;

    /** Takes ownership of an accepted socket. */
    @FunctionalInterface
    interface Taker {
        void take(Socket socket) throws IOException;
    }

    /** Starts listening on a free port, using one of {@code threads}. */
    static LocalDoor open(Taker taker, Executor threads) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        LocalDoor door = new LocalDoor(new ServerSocket(0, WAITING, loopback));
        threads.execute(() -> door.accept(taker));
        return door;
    }

    private void accept(Taker taker) {
        while (!socket.isClosed()) {
            try {
                taker.take(socket.accept());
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
