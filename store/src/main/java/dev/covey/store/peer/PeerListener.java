package dev.covey.store.peer;

import dev.covey.model.net.HostPort;
import dev.covey.runtime.net.ConnectionLimiter;
import dev.covey.runtime.net.RateLimiter;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections from other database members, and limits unauthenticated ones. Thread-safe. */
final class PeerListener implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);

    private static final Duration ACCEPT_RETRY = Duration.ofMillis(100);

    private final ConnectionLimiter handshakes = new ConnectionLimiter(128, 32);
    private final RateLimiter rate;
    private final ServerSocket server;
    private final TaskRunner tasks;

    PeerListener(HostPort address, TaskRunner tasks, Clock clock) throws IOException {
        this.tasks = tasks;
        this.rate = RateLimiter.forConnections(clock);
        this.server = new ServerSocket(address.port(), 128, InetAddress.getByName(address.host()));
    }

    /** Hands each authenticated connection to a platform thread, which no request can starve. */
    void start(SSLContext tls, Consumer<PeerConnection> handler) {
        tasks.executeHeavy(() -> {
            while (!server.isClosed()) {
                accept(tls, handler);
            }
        });
    }

    private void accept(SSLContext tls, Consumer<PeerConnection> handler) {
        try {
            Socket socket = server.accept();
            if (!rate.tryAcquire(socket.getInetAddress(), 1)) {
                socket.close();
                return;
            }
            ConnectionLimiter.Permit permit = handshakes.admit(socket.getInetAddress(), socket);
            tasks.execute(() -> authenticate(socket, permit, tls)
                    .ifPresent(peer -> tasks.executeHeavy(() -> handler.accept(peer))));
        } catch (IOException e) {
            TaskRunner.pause(ACCEPT_RETRY);
        }
    }

    private Optional<PeerConnection> authenticate(Socket socket, ConnectionLimiter.Permit permit, SSLContext tls) {
        TaskRunner.Cancel deadline =
                tasks.after(PeerConnection.HANDSHAKE_TIMEOUT, () -> PeerConnection.closeQuietly(socket));
        try {
            PeerConnection peer = PeerConnection.accept(socket, tls);
            rate.refund(socket.getInetAddress(), 1);
            return Optional.of(peer);
        } catch (IOException e) {
            LOG.debug("refused {}: {}", socket.getInetAddress(), e.toString());
            PeerConnection.closeQuietly(socket);
            return Optional.empty();
        } finally {
            deadline.cancel();
            permit.release();
        }
    }

    @Override
    public void close() {
        PeerConnection.closeQuietly(server);
    }
}
