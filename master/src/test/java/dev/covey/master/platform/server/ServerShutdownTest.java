package dev.covey.master.platform.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.platform.http.ApiResponse;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.util.IO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master that becomes a worker stops its listeners, but its process goes on. No client may be left waiting. */
final class ServerShutdownTest {
    private static final int ROUNDS = 20;
    private static final int CLIENTS = 200;
    private static final ApiResponse EMPTY = ApiResponse.of(200, "text/plain", new byte[0]);

    @AutoClose
    private final TaskRunner tasks = new TaskRunner("shutdown");

    @Test
    void aUnixSocketClosesConnectionsThatArriveWhileItStops(@TempDir Path folder) throws IOException {
        Path socket = folder.resolve("api.sock");
        for (int round = 0; round < ROUNDS; round++) {
            stopWhileClientsConnect(
                    EmbeddedHttpServer.start(socket, _ -> EMPTY, tasks), UnixDomainSocketAddress.of(socket));
        }
    }

    @Test
    void soDoesATcpPort() {
        InetAddress host = InetAddress.ofLiteral("127.0.2.1");
        var listen = new EmbeddedHttpServer.Listen(host.getHostAddress(), 0, Optional.empty(), HttpLimits.PUBLIC);
        for (int round = 0; round < ROUNDS; round++) {
            EmbeddedHttpServer server = EmbeddedHttpServer.start(listen, _ -> EMPTY, new FakeClock(), tasks);
            stopWhileClientsConnect(server, new InetSocketAddress(host, server.port()));
        }
    }

    private void stopWhileClientsConnect(EmbeddedHttpServer server, SocketAddress address) {
        List<SocketChannel> clients = new ArrayList<>(List.of(connect(address).orElseThrow()));
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(server::close, tasks);
        for (int i = 0; i < CLIENTS; i++) {
            connect(address).ifPresent(clients::add);
        }
        stopped.join();
        try {
            await("all connections end")
                    .pollInterval(Duration.ofMillis(10))
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(clients).allMatch(ServerShutdownTest::hasEnded));
        } finally {
            clients.forEach(IO::close);
        }
    }

    private static Optional<SocketChannel> connect(SocketAddress address) {
        try {
            return Optional.of(SocketChannel.open(address));
        } catch (IOException refused) {
            return Optional.empty();
        }
    }

    /** Sends a byte first, because only then does Linux reset a connection whose handshake it has dropped. */
    private static boolean hasEnded(SocketChannel client) {
        try {
            client.configureBlocking(false);
            client.write(ByteBuffer.allocate(1));
            return client.read(ByteBuffer.allocate(1)) < 0;
        } catch (IOException reset) {
            return true;
        }
    }
}
