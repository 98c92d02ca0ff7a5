package dev.covey.node.demo;

import dev.covey.runtime.net.SocketAcceptor.SocketHandler;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import javax.net.ServerSocketFactory;

/** A port of the demo's own process, open until that process ends. Each connection gets a platform thread. */
record DemoListener(ServerSocket socket) {

    private static final int MAX_CONNECTIONS = 200;

    /** Opens a port; any free one for 0. */
    static DemoListener open(ServerSocketFactory factory, String address, int port) {
        try {
            return new DemoListener(factory.createServerSocket(port, MAX_CONNECTIONS, InetAddress.ofLiteral(address)));
        } catch (IOException e) {
            throw DemoMachine.failed("Cannot open port %d of %s: %s.".formatted(port, address, e.getMessage()));
        }
    }

    /** Returns HOST:PORT. */
    String address() {
        return socket.getInetAddress().getHostAddress() + ":" + socket.getLocalPort();
    }

    /** Starts to accept connections. */
    void serve(TaskRunner tasks, SocketHandler handler) {
        Semaphore free = new Semaphore(MAX_CONNECTIONS);
        tasks.executeHeavy(() -> {
            while (!socket.isClosed()) {
                free.acquireUninterruptibly();
                try {
                    Socket client = socket.accept();
                    tasks.executeHeavy(() -> handle(client, handler, free));
                } catch (IOException e) {
                    free.release();
                }
            }
        });
    }

    private static void handle(Socket client, SocketHandler handler, Semaphore free) {
        try (client) {
            handler.run(client);
        } catch (IOException e) {
            // The client counts its own failures.
        } finally {
            free.release();
        }
    }
}
