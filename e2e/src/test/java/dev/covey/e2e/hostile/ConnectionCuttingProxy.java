package dev.covey.e2e.hostile;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Passes connections on to a port of this machine, and cuts some of them once something has happened: what comes back
 * on it is held up for so long that its answer cannot have come.
 */
final class ConnectionCuttingProxy implements AutoCloseable {

    private static final Duration HELD_UP = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int CHUNK = 16 * 1024;

    private final TaskRunner tasks = new TaskRunner("cutter");
    private final ServerSocket serverSocket;
    private final int port;
    private final Set<Integer> which;
    private final BooleanSupplier happened;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicBoolean cut = new AtomicBoolean();

    /** Cuts the connections with these numbers, counted from one. */
    ConnectionCuttingProxy(int port, Set<Integer> which, BooleanSupplier happened) throws IOException {
        this.port = port;
        this.which = which;
        this.happened = happened;
        this.serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        tasks.execute(this::accept);
    }

    int port() {
        return serverSocket.getLocalPort();
    }

    /** Whether it has. */
    boolean cut() {
        return cut.get();
    }

    private void accept() {
        try {
            while (!serverSocket.isClosed()) {
                Socket client = serverSocket.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                boolean bad = which.contains(connections.incrementAndGet());
                tasks.execute(() -> pass(client, server, false));
                tasks.execute(() -> pass(server, client, bad));
                if (bad) {
                    tasks.execute(() -> watch(client, server));
                }
            }
        } catch (IOException e) {
            // Closed: the test is over.
        }
    }

    private void watch(Socket client, Socket server) {
        while (!client.isClosed()) {
            if (happened.getAsBoolean()) {
                cut.set(true);
                end(client, server);
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
    }

    private static void pass(Socket from, Socket to, boolean heldUp) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] chunk = new byte[CHUNK];
            for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
                if (heldUp) {
                    TaskRunner.pause(HELD_UP);
                }
                out.write(chunk, 0, n);
                out.flush();
            }
        } catch (IOException e) {
            // One side has gone.
        } finally {
            end(from, to);
        }
    }

    private static void end(Socket one, Socket other) {
        try (one;
                other) {
            assert !one.equals(other);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        tasks.close();
    }
}
