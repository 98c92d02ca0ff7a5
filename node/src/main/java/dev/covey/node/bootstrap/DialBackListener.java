package dev.covey.node.bootstrap;

import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.pki.join.DialProof;
import dev.covey.runtime.net.ConnectionLimiter;
import dev.covey.runtime.net.RateLimiter;
import dev.covey.runtime.net.SocketAcceptor;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Listens on a joining master's future ports and proves its identity to masters that connect back. Skips ports that are
 * in use; the preflight check reports those.
 */
final class DialBackListener implements AutoCloseable {

    private static final Duration LIFETIME = Duration.ofSeconds(15);
    private static final int MAX_AT_ONCE = 128;
    private static final int MAX_PER_NETWORK = 32;

    private final Map<Integer, ServerSocket> sockets = new LinkedHashMap<>();
    private final SocketAcceptor acceptor;
    private final DialProof proof;
    private final TaskRunner tasks;

    private DialBackListener(DialProof proof, TaskRunner tasks) {
        this.proof = proof;
        this.tasks = tasks;
        this.acceptor = new SocketAcceptor(
                new ConnectionLimiter(MAX_AT_ONCE, MAX_PER_NETWORK),
                RateLimiter.forConnections(Clock.system()),
                LIFETIME,
                tasks);
    }

    /** Starts listening on the ports. */
    static DialBackListener open(String listen, NodePorts ports, DialProof proof, TaskRunner tasks) {
        DialBackListener listener = new DialBackListener(proof, tasks);
        for (int port : List.of(ports.https(), ports.agents(), ports.raft())) {
            listener.open(listen, port);
        }
        return listener;
    }

    private void open(String listen, int port) {
        try {
            ServerSocket serverSocket = new ServerSocket();
            try {
                serverSocket.setReuseAddress(true);
                serverSocket.bind(new InetSocketAddress(listen, port));
            } catch (IOException e) {
                serverSocket.close();
                return;
            }
            sockets.put(port, serverSocket);
            tasks.executeHeavy(() -> acceptor.serve(serverSocket, this::answer));
        } catch (IOException e) {
            // No socket is available, so nothing listens on this port.
        }
    }

    /** The ports that are open. */
    Set<Integer> ports() {
        return Set.copyOf(sockets.keySet());
    }

    private void answer(Socket visitor) throws IOException {
        proof.answer(visitor.getInputStream(), visitor.getOutputStream());
        // Let the peer close first, so that the node can bind the port immediately.
        var _ = visitor.getInputStream().read();
    }

    @Override
    public void close() {
        for (ServerSocket serverSocket : sockets.values()) {
            try {
                serverSocket.close();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
    }
}
