package dev.covey.agent.transfer;

import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Opens connections to other workers. Thread-safe.
 *
 * @param tls returns a context that trusts only the node with the given id
 */
public record TransferClient(Function<String, SSLContext> tls, Clock clock) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** The target opens its port when it receives its assignment, which may be a moment later. */
    private static final Duration RETRY_FOR = Duration.ofSeconds(10);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
    private static final Duration ACCEPT_TIMEOUT = Duration.ofMinutes(1);

    /** Connects, and returns once the target has accepted the request. */
    public TransferChannel open(TransferEndpoint target, TransferRequest.Builder request)
            throws IOException {
        Socket socket = connect(target);
        try {
            SSLSocket secured =
                    (SSLSocket)
                            tls.apply(target.getNode())
                                    .getSocketFactory()
                                    .createSocket(socket, target.getNode(), target.getPort(), true);
            secured.setSSLParameters(TlsContexts.memberClient());
            TransferChannel channel = new TransferChannel(socket, secured);
            channel.readTimeout(ACCEPT_TIMEOUT);
            channel.send(request.build());
            channel.awaitSuccess();
            channel.readTimeout(Duration.ZERO);
            return channel;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private Socket connect(TransferEndpoint target) throws IOException {
        long start = clock.nanos();
        while (true) {
            Socket socket = new Socket();
            try {
                socket.connect(
                        new InetSocketAddress(target.getHost(), target.getPort()),
                        (int) CONNECT_TIMEOUT.toMillis());
                return socket;
            } catch (IOException e) {
                socket.close();
                if (clock.since(start).compareTo(RETRY_FOR) > 0
                        || Thread.currentThread().isInterrupted()) {
                    throw new IOException(
                            "Cannot reach the other worker at %s, TCP port %d: %s."
                                    .formatted(target.getHost(), target.getPort(), e.getMessage()),
                            e);
                }
                TaskRunner.pause(RETRY_INTERVAL);
            }
        }
    }
}
