package dev.covey.agent.guests.transfer;

import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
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
    public TransferChannel open(TransferEndpoint target, TransferRequest.Builder request) throws IOException {
        TransferChannel channel = connect(target);
        try {
            channel.readTimeout(ACCEPT_TIMEOUT);
            channel.send(request.build());
            channel.awaitSuccess();
            channel.readTimeout(Duration.ZERO);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Tries the target's addresses in turn; another machine may have its private one. */
    private TransferChannel connect(TransferEndpoint target) throws IOException {
        List<String> hosts = new ArrayList<>(List.of(target.getHost()));
        hosts.addAll(target.getOtherHostsList());
        long start = clock.nanos();
        for (int attempt = 1; ; attempt++) {
            try {
                return connect(target, hosts.get((attempt - 1) % hosts.size()));
            } catch (IOException e) {
                if (e instanceof SSLException && hosts.size() == 1) {
                    throw e;
                }
                boolean late = attempt >= hosts.size() && clock.since(start).compareTo(RETRY_FOR) > 0;
                if (late || Thread.currentThread().isInterrupted()) {
                    throw new IOException(
                            "Cannot reach the other worker at %s, TCP port %d: %s."
                                    .formatted(String.join(" or ", hosts), target.getPort(), e.getMessage()),
                            e);
                }
                TaskRunner.pause(RETRY_INTERVAL);
            }
        }
    }

    private TransferChannel connect(TransferEndpoint target, String host) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, target.getPort()), (int) CONNECT_TIMEOUT.toMillis());
            SSLSocket secured = (SSLSocket) tls.apply(target.getNode())
                    .getSocketFactory()
                    .createSocket(socket, target.getNode(), target.getPort(), true);
            secured.setSSLParameters(TlsContexts.client(ServerNames.ofNode(target.getNode())));
            TransferChannel channel = new TransferChannel(socket, secured);
            channel.readTimeout(ACCEPT_TIMEOUT);
            secured.startHandshake();
            return channel;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
