package dev.covey.wire.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.net.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server that sends back what it gets, reached over two links. */
@Timeout(60)
final class MultipathClientTest {

    private static final HostPort BEST = new HostPort("10.0.0.1", 1);
    private static final HostPort OTHER = new HostPort("10.0.1.1", 1);
    private static final int MUCH = 20 << 20;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ScheduledExecutorService beats = Executors.newScheduledThreadPool(1);
    private ServerSocket server;
    private FakeLinks links;
    private MultipathClient client;

    @BeforeEach
    void begin() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        threads.execute(this::serve);
        links = new FakeLinks(host("1"));
        var dependencies =
                new MultipathClient.Dependencies(links, threads, System::nanoTime, "d", () -> Duration.ofMillis(300));
        client = new MultipathClient("n1", dependencies);
        client.setAddresses(List.of(BEST, OTHER));
        var _ = beats.scheduleWithFixedDelay(client::sendHeartbeats, 0, 20, TimeUnit.MILLISECONDS);
    }

    @AfterEach
    void end() throws IOException {
        beats.shutdownNow();
        client.close();
        links.close();
        server.close();
        threads.shutdownNow();
    }

    private MultipathServer host(String name) {
        var at = new HostPort("127.0.0.1", server.getLocalPort());
        return new MultipathServer(Map.of(ForwardedService.AGENTS, at), threads, name);
    }

    private void serve() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                threads.execute(() -> echo(socket));
            } catch (IOException _) {
                return; // the test is over
            }
        }
    }

    private static void echo(Socket socket) {
        try (socket) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException _) {
            // That is what some tests are about.
        }
    }

    private Socket dial(ForwardedService service) throws IOException {
        HostPort at = client.localAddress(service);
        Socket socket = new Socket(at.host(), at.port());
        socket.setSoTimeout(60_000); // the test's time-out does not interrupt a read
        return socket;
    }

    private boolean inUse(HostPort link) {
        return client.linkHealth().stream()
                .anyMatch(s -> s.active() && s.address().equals(link));
    }

    private static void until(BooleanSupplier holds) {
        while (!holds.getAsBoolean()) {
            LockSupport.parkNanos(1_000_000);
            assertThat(Thread.interrupted()).isFalse();
        }
    }

    /** Sends much and reads it back; {@code halfway} happens in between. */
    private void assertNothingIsLost(Runnable halfway) throws Exception {
        byte[] much = new byte[MUCH];
        new Random(1).nextBytes(much);
        try (Socket socket = dial(ForwardedService.AGENTS)) {
            var sent = CompletableFuture.runAsync(
                    () -> {
                        try {
                            socket.getOutputStream().write(much);
                            socket.shutdownOutput();
                        } catch (IOException e) {
                            throw new AssertionError(e);
                        }
                    },
                    threads);
            InputStream in = socket.getInputStream();
            byte[] back = new byte[MUCH];
            assertThat(in.readNBytes(back, 0, MUCH / 2)).isEqualTo(MUCH / 2);
            halfway.run();
            assertThat(in.readNBytes(back, MUCH / 2, MUCH / 2)).isEqualTo(MUCH / 2);
            sent.join();
            assertThat(back).isEqualTo(much);
            assertThat(in.read()).isEqualTo(-1);
        }
    }

    @Test
    void theBestLinkIsUsedAndALinkFailureLosesNoData() throws Exception {
        until(() -> inUse(BEST));
        assertNothingIsLost(() -> links.silence(BEST));
        assertThat(inUse(OTHER)).isTrue();
        assertThat(client.linkHealth().getFirst().healthy()).isFalse();
        links.heal(BEST);
        until(() -> inUse(BEST));
        assertNothingIsLost(() -> {});
    }

    @Test
    void addingAndRemovingLinksLosesNoData() throws Exception {
        until(() -> inUse(BEST));
        assertNothingIsLost(() -> {
            client.setAddresses(List.of(OTHER));
            until(() -> inUse(OTHER));
            client.setAddresses(List.of(BEST, OTHER));
        });
    }

    @Test
    void aRestartedPeerClosesExistingConnections() throws Exception {
        until(() -> inUse(BEST));
        try (Socket socket = dial(ForwardedService.AGENTS)) {
            socket.getOutputStream().write(1);
            assertThat(socket.getInputStream().read()).isEqualTo(1);
            links.replace(host("2"));
            assertThat(ends(socket)).isTrue();
        }
        until(() -> inUse(BEST));
        assertNothingIsLost(() -> {});
    }

    @Test
    void anUnavailableServiceEndsTheConnection() throws Exception {
        until(() -> inUse(BEST));
        try (Socket socket = dial(ForwardedService.GROUP)) {
            socket.getOutputStream().write(1);
            assertThat(ends(socket)).isTrue();
        }
    }

    private static boolean ends(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
