package dev.covey.runtime.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SocketAcceptorTest {

    @Test
    void aConnectionIsClosedAtItsMaximumLifetime() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (TaskRunner tasks = new TaskRunner("acceptor");
                ServerSocket listener = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, listener.getLocalPort())) {
            var acceptor = new SocketAcceptor(
                    new ConnectionLimiter(1, 1),
                    RateLimiter.forConnections(new FakeClock()),
                    Duration.ofMillis(10),
                    tasks);
            tasks.executeHeavy(() ->
                    acceptor.serve(listener, socket -> socket.getInputStream().readAllBytes()));
            client.setSoTimeout(30_000);
            assertThat(client.getInputStream().read()).isNegative();
        }
    }
}
