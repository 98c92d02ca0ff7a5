package dev.covey.wire.link;

import dev.covey.model.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port of loopback that takes connections for another node. What is said over them is encrypted
 * from end to end, so it does not matter who else on this machine dials it.
 */
record LocalDoor(ServerSocket socket) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalDoor.class);
    private static final int WAITING = 16;

    /** Gets a connection, and answers for it. */
    @FunctionalInterface
    interface Taker {
        void take(Socket socket) throws IOException;
    }

    /** Listens, on a thread of these. */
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

    Endpoint address() {
        return new Endpoint(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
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
