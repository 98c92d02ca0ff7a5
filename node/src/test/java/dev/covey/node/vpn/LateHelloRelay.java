package dev.covey.node.vpn;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.FutureTask;

/**
 * Relays to a loopback port. Its first connection stays silent for longer than Xray's own sniffer waits for a server
 * name.
 */
final class LateHelloRelay implements AutoCloseable {

    private static final Duration DELAY = Duration.ofMillis(600);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    LateHelloRelay(int target) throws IOException {
        Thread.ofVirtual().start(() -> relay(target));
    }

    int port() {
        return listener.getLocalPort();
    }

    private void relay(int target) {
        try {
            for (Duration delay = DELAY; !listener.isClosed(); delay = Duration.ZERO) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                TaskRunner.pause(delay);
                copy(client, server);
                copy(server, client);
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    private static void copy(Socket from, Socket to) {
        Thread.ofVirtual().start(new FutureTask<>(() -> {
            try (to) {
                return from.getInputStream().transferTo(to.getOutputStream());
            }
        }));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
