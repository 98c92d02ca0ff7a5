package dev.covey.agent.guests.transfer;

import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.pki.tls.PeerIdentity;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections from other workers while a transfer is expected. One thread steps it. */
public final class TransferServer implements StepLoop.Step, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TransferServer.class);
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);
    private static final int MAX_HANDSHAKES = 128;

    /** Serves one connection from a verified node. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Answers the request with {@link TransferChannel#reply}, and returns when the transfer ends.
         *
         * @param node the id in the peer's certificate
         * @throws IOException which is sent to the peer as the answer
         */
        void serve(String node, TransferRequest request, TransferChannel channel) throws IOException;
    }

    private final InetSocketAddress address;
    private final Supplier<SSLContext> tls;
    private final BooleanSupplier expected;
    private final Handler handler;
    private final StatusReporter report;
    private final TaskRunner tasks;

    /** Sockets that have not proved who they are, oldest first. Unauthenticated clients displace only these sockets. */
    private final Deque<Socket> handshakes = new ConcurrentLinkedDeque<>();

    private @Nullable ServerSocket listener;

    /** Creates a server that listens whenever {@code expected} says so. */
    public TransferServer(
            InetSocketAddress address,
            Supplier<SSLContext> tls,
            BooleanSupplier expected,
            Handler handler,
            StatusReporter report,
            TaskRunner tasks) {
        this.address = address;
        this.tls = tls;
        this.expected = expected;
        this.handler = handler;
        this.report = report;
        this.tasks = tasks;
    }

    @Override
    public synchronized Duration step(long now) {
        try {
            if (!expected.getAsBoolean()) {
                close();
            } else if (listener == null || listener.isClosed()) {
                ServerSocket opened = new ServerSocket(address.getPort(), MAX_HANDSHAKES, address.getAddress());
                listener = opened;
                tasks.execute(() -> accept(opened));
            }
            report.warnings("transfers", List.of());
        } catch (IOException e) {
            report.warnings(
                    "transfers",
                    List.of("Cannot receive migrations and replicas on TCP port %d: %s."
                            .formatted(address.getPort(), e.getMessage())));
        }
        return RECHECK_INTERVAL;
    }

    private void accept(ServerSocket server) {
        try (server) {
            while (true) {
                Socket socket = server.accept();
                handshakes.add(socket);
                if (handshakes.size() > MAX_HANDSHAKES) {
                    Optional.ofNullable(handshakes.poll()).ifPresent(TransferServer::drop);
                }
                tasks.execute(() -> greet(socket));
            }
        } catch (IOException e) {
            LOG.debug("the transfer port is closed", e);
        }
    }

    private void greet(Socket socket) {
        TaskRunner.Cancel deadline = tasks.after(HANDSHAKE_TIMEOUT, () -> drop(socket));
        try {
            SSLSocket secured = (SSLSocket) tls.get().getSocketFactory().createSocket(socket, null, true);
            secured.setSSLParameters(TlsContexts.memberServer());
            secured.startHandshake();
            String node = PeerIdentity.of(secured.getSession())
                    .orElseThrow(() -> new IOException("no certificate"))
                    .name()
                    .id();
            TransferChannel channel = new TransferChannel(socket, secured);
            TransferRequest request = TransferRequest.parseFrom(channel.receive());
            tasks.executeHeavy(() -> serve(node, request, channel));
        } catch (IOException e) {
            LOG.debug("refused a transfer from {}", socket.getInetAddress(), e);
            drop(socket);
        } finally {
            deadline.cancel();
            handshakes.remove(socket);
        }
    }

    private void serve(String node, TransferRequest request, TransferChannel channel) {
        try (channel) {
            try {
                handler.serve(node, request, channel);
            } catch (IOException e) {
                LOG.warn("a transfer from node {} failed: {}", node, e.toString());
                channel.refuse(TaskException.reason(e));
            }
        } catch (IOException e) {
            // The peer is gone, and knows that the transfer failed.
        }
    }

    private static void drop(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed either way.
        }
    }

    /** Closes the port. Transfers in progress go on. */
    @Override
    public synchronized void close() throws IOException {
        if (listener != null) {
            listener.close();
            listener = null;
        }
    }
}
