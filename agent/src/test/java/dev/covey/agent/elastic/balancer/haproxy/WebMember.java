package dev.covey.agent.elastic.balancer.haproxy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.covey.wire.v1.MemberItem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A web server behind a load balancer. It holds requests for /slow until they are released. */
final class WebMember implements AutoCloseable {

    /** The body of /typed/TYPE/SUBTYPE. */
    static final String TEXT = "text ".repeat(20_000);

    final AtomicInteger checks = new AtomicInteger();
    final AtomicInteger requests = new AtomicInteger();
    final AtomicInteger held = new AtomicInteger();
    final CompletableFuture<Boolean> release = new CompletableFuture<>();
    final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
    volatile boolean healthy = true;
    volatile Headers lastHeaders = new Headers();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    WebMember() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    MemberItem.Builder item() {
        int port = server.getAddress().getPort();
        return MemberItem.newBuilder()
                .setInstance("m" + port)
                .setHost("127.0.0.1")
                .setPort(port);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/health")) {
            checks.incrementAndGet();
        } else {
            requests.incrementAndGet();
            clientPorts.add(exchange.getRemoteAddress().getPort());
            lastHeaders = exchange.getRequestHeaders();
        }
        if (path.equals("/slow")) {
            held.incrementAndGet();
            release.join();
        }
        if (path.startsWith("/typed/")) {
            exchange.getResponseHeaders().add("Content-Type", path.substring("/typed/".length()));
            exchange.sendResponseHeaders(200, TEXT.length());
            exchange.getResponseBody().write(TEXT.getBytes(StandardCharsets.UTF_8));
        } else {
            exchange.sendResponseHeaders(healthy ? 200 : 503, -1);
        }
        exchange.close();
    }

    @Override
    public void close() {
        release.complete(true);
        server.stop(0);
        threads.close();
    }
}
