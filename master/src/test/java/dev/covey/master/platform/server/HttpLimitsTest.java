package dev.covey.master.platform.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of an HTTPS listener. The server's clock stands still unless a test moves it. */
@Timeout(60)
final class HttpLimitsTest {

    private static final int ROOM = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final HttpLimits BOUNDS =
            new HttpLimits(ROOM, 16 << 10, 8, TIMEOUT.multipliedBy(10), TIMEOUT.multipliedBy(10), TIMEOUT);

    private static final int PROXY = 250;
    private static final ListenerPolicy POLICY = new ListenerPolicy(
            () -> List.of(CidrBlock.parse("127.0.1." + PROXY), CidrBlock.parse("10.0.0.0/8")),
            peer -> peer.client().isLoopbackAddress(),
            true);

    private final TestTls tls = new TestTls();
    private final FakeClock clock = new FakeClock();
    private final TaskRunner tasks = new TaskRunner("crowd");
    private final EmbeddedHttpServer server = EmbeddedHttpServer.start(
            new EmbeddedHttpServer.Listen("127.0.0.1", 0, Optional.of(tls.server()), BOUNDS, POLICY),
            this::answer,
            clock,
            tasks);
    private final CountDownLatch finish = new CountDownLatch(1);
    private final List<Socket> opened = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : opened) {
            socket.close();
        }
        server.close();
        tasks.close();
    }

    private Socket silent(int host) throws IOException {
        InetAddress from = InetAddress.ofLiteral("127.0.1." + host);
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port(), from, 0);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.setTcpNoDelay(true);
        opened.add(socket);
        return socket;
    }

    private Socket visitor(int host) throws IOException {
        return tls.client(silent(host), "http/1.1");
    }

    private ApiResponse answer(ApiRequest request) {
        if (request.target().flag("login")) {
            request.markAuthenticated();
        }
        var _ = request.body();
        if (request.target().path().equals("/client")) {
            return ApiResponse.of(
                    200,
                    "text/plain",
                    bytes("<" + HostLiterals.text(request.peer().client()) + ">"));
        }
        if (request.target().path().equals("/")) {
            return ApiResponse.of(200, "text/plain", bytes("well"));
        }
        return ApiResponse.stream("text/plain", out -> {
            out.write(bytes("begun"));
            out.flush();
            awaitFinish();
            out.write(bytes("done"));
        });
    }

    private void awaitFinish() {
        try {
            assertThat(finish.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String ask(Socket socket, String path) throws IOException {
        return send(socket, "GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n");
    }

    private static String post(Socket socket, String path, int bytes) throws IOException {
        String head = "POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + bytes;
        return send(socket, head + "\r\n\r\n" + "x".repeat(bytes));
    }

    private static String send(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(bytes(request));
        String head = read(socket);
        return head.endsWith("\r\n\r\n") ? head + read(socket) : head;
    }

    private static String read(Socket socket) throws IOException {
        byte[] answer = new byte[4096];
        int length = socket.getInputStream().read(answer);
        return length < 0 ? "" : new String(answer, 0, length, StandardCharsets.US_ASCII);
    }

    private static boolean ended(Socket socket) throws IOException {
        socket.setSoTimeout(1);
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException | SSLException e) {
            return true;
        }
    }

    @Test
    void idleConnectionsAreEvictedBeforeActiveOnes() throws IOException {
        Socket served = visitor(1);
        assertThat(ask(served, "/begin")).contains("begun");
        Socket first = silent(1);
        for (int i = 0; i < ROOM * 5; i++) {
            silent(i + 2);
            if (i % ROOM == 0) {
                assertThat(ask(visitor(1), "/")).startsWith("HTTP/1.1 200");
            }
        }
        await("the first that said nothing is sent away").atMost(TIMEOUT).until(() -> ended(first));
        finish.countDown();
        assertThat(read(served)).contains("done");
    }

    @Test
    void aNetworkDisplacesOnlyItsOwnAnonymousConnections() throws IOException {
        Socket administrator = visitor(1);
        Socket other = visitor(2);
        Socket first = visitor(1);
        assertThat(List.of(ask(administrator, "/?login"), ask(other, "/"), ask(first, "/")))
                .allMatch(answer -> answer.startsWith("HTTP/1.1 200"));
        for (int i = 0; i < BOUNDS.perNetwork(); i++) {
            assertThat(ask(visitor(1), "/")).startsWith("HTTP/1.1 200");
        }
        await().atMost(TIMEOUT).until(() -> ended(first));
        assertThat(ask(administrator, "/")).startsWith("HTTP/1.1 200");
        assertThat(ask(other, "/")).startsWith("HTTP/1.1 200");
    }

    @Test
    void aNetworkThatConnectsTooOftenIsRefused() throws IOException {
        for (int i = 0; i < 200; i++) {
            silent(1).close();
        }
        assertThat(read(silent(1))).isEmpty();
        assertThat(ask(visitor(2), "/")).startsWith("HTTP/1.1 200");
    }

    @Test
    void onlyAnonymousRequestsUseUpTheRate() throws IOException {
        Socket administrator = visitor(1);
        Socket stranger = visitor(1);
        assertThat(ask(administrator, "/?login")).startsWith("HTTP/1.1 200");
        for (int i = 0; i < 200; i++) {
            assertThat(post(stranger, "/", 0)).startsWith("HTTP/1.1 200");
        }
        assertThat(ask(stranger, "/")).startsWith("HTTP/1.1 429").contains("too_many_requests");
        assertThat(ask(administrator, "/")).startsWith("HTTP/1.1 200");
        assertThat(ask(visitor(2), "/")).startsWith("HTTP/1.1 200");
    }

    private static String forwarded(Socket socket, String request, String... forwardedFor) throws IOException {
        String headers = Stream.of(forwardedFor)
                .map(value -> "X-Forwarded-For: " + value + "\r\n")
                .collect(Collectors.joining());
        socket.getOutputStream().write(bytes(request + " HTTP/1.1\r\nHost: a\r\n" + headers + "\r\n"));
        String head = read(socket);
        return head.endsWith("\r\n\r\n") && !head.contains("Content-Length: 0") ? head + read(socket) : head;
    }

    @Test
    void onlyATrustedProxyNamesTheClient() throws IOException {
        Socket proxy = visitor(PROXY);

        assertThat(forwarded(visitor(1), "GET /client", "192.0.2.1")).endsWith("<127.0.1.1>");
        assertThat(forwarded(proxy, "GET /client", "127.0.0.1, 192.0.2.1, 10.1.1.1"))
                .endsWith("<192.0.2.1>");
        assertThat(forwarded(proxy, "GET /client", "10.1.1.1", "2001:db8::1")).endsWith("<2001:db8::1>");
        assertThat(forwarded(proxy, "GET /client", "192.0.2.1, localhost")).endsWith("<127.0.1.250>");
    }

    @Test
    void eachClientOfATrustedProxyHasItsOwnRate() throws IOException {
        Socket proxy = visitor(PROXY);
        assertThat(forwarded(proxy, "GET /?login", "192.0.2.9")).startsWith("HTTP/1.1 200");
        for (int i = 0; i < 200; i++) {
            assertThat(forwarded(proxy, "POST /", "198.51.100." + i + ", 192.0.2.1"))
                    .startsWith("HTTP/1.1 200");
        }
        assertThat(forwarded(proxy, "GET /", "192.0.2.2")).startsWith("HTTP/1.1 200");
        assertThat(forwarded(proxy, "GET /", "192.0.2.1"))
                .startsWith("HTTP/1.1 429")
                .doesNotContain("Content-Type", "Retry-After", "too_many_requests");
        for (int i = 0; i < 200; i++) {
            silent(PROXY).close();
        }
        assertThat(forwarded(visitor(PROXY), "GET /", "192.0.2.2")).startsWith("HTTP/1.1 200");
    }

    @Test
    void anonymousRequestsHaveASmallerBodyLimit() throws IOException {
        assertThat(post(visitor(1), "/?login", 40_000)).startsWith("HTTP/1.1 200");
        assertThat(post(visitor(1), "/", 40_000)).startsWith("HTTP/1.1 413");
        assertThatThrownBy(() -> post(visitor(1), "/", 30 << 20)).isInstanceOf(IOException.class);
    }

    @Test
    void manySmallHeaderFieldsAreRefused() throws IOException {
        assertThat(send(visitor(1), "GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(200)))
                .startsWith("HTTP/1.1 400");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1\r\nHo", "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n1"})
    void anUnfinishedRequestHasADeadlineButAnEventStreamHasNone(String begun) throws IOException {
        Socket events = visitor(1);
        assertThat(ask(events, "/events?login")).contains("begun");
        Socket handshake = silent(1);
        Socket slow = visitor(1);
        slow.getOutputStream().write(bytes(begun));
        await().atMost(TIMEOUT.dividedBy(2)).until(() -> {
            clock.advance(BOUNDS.readTimeout());
            return ended(slow) && ended(handshake);
        });
        finish.countDown();
        assertThat(read(events)).contains("done");
    }
}
