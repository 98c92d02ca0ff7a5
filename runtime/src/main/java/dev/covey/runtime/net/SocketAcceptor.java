package dev.covey.runtime.net;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/**
 * Accepts short-lived connections from unauthenticated clients and serves each on a virtual thread. Thread-safe.
 *
 * @param lifetime the time after which a connection is closed, even if it is active
 */
public record SocketAcceptor(ConnectionLimiter connections, RateLimiter rate, Duration lifetime, TaskRunner tasks) {

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /** Serves one client; the acceptor closes the socket afterwards. */
    @FunctionalInterface
    public interface SocketHandler {
        /** Blocks until the client has been served. */
        void run(Socket socket) throws IOException;
    }

    /**
     * Accepts until the listener is closed. Call it on a platform thread: during a flood it never waits, so a virtual
     * thread would keep its carrier from all others.
     */
    public void serve(ServerSocket listener, SocketHandler handler) {
        while (!listener.isClosed()) {
            try {
                admit(listener.accept(), handler);
            } catch (IOException e) {
                // An open listener fails when the process has no file descriptors left.
                TaskRunner.pause(listener.isClosed() ? Duration.ZERO : RETRY_DELAY);
            }
        }
    }

    private void admit(Socket socket, SocketHandler handler) {
        if (!rate.tryAcquire(socket.getInetAddress(), 1)) {
            close(socket);
            return;
        }
        ConnectionLimiter.Permit permit = connections.admit(socket.getInetAddress(), socket);
        TaskRunner.Cancel deadline = tasks.after(lifetime, () -> close(socket));
        tasks.execute(() -> {
            try (socket) {
                handler.run(socket);
            } catch (IOException e) {
                // The client has left, or a limit has closed its connection.
            } finally {
                deadline.cancel();
                permit.release();
            }
        });
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The connection is unusable either way.
        }
    }
}
