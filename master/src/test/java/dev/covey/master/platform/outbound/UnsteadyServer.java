package dev.covey.master.platform.outbound;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Lets a test's web server fail as outside services do, one queued fault for each request. Thread-safe. */
public final class UnsteadyServer implements AutoCloseable {

    /** The {@code Range} of each request for the file; empty for none. */
    public final List<String> ranges = new CopyOnWriteArrayList<>();

    /** The path and query of each request. */
    public final List<String> targets = new CopyOnWriteArrayList<>();

    /** The body of each request. */
    public final List<String> bodies = new CopyOnWriteArrayList<>();

    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final Queue<HttpHandler> faults = new ConcurrentLinkedQueue<>();
    private final byte[] file;

    public UnsteadyServer(byte[] file) {
        this.file = file.clone();
    }

    /** Serves on loopback until it is closed, for a test without a server of its own. Returns the URL. */
    public URI listen() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        server.setExecutor(Thread::startVirtualThread);
        server.start();
        var _ = closed.thenRun(() -> server.stop(0));
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    /** Answers with a status, and perhaps with {@code Retry-After}. */
    public UnsteadyServer refusing(int status, String retryAfter, String body) {
        faults.add(exchange -> {
            if (!retryAfter.isEmpty()) {
                exchange.getResponseHeaders().set("Retry-After", retryAfter);
            }
            exchange.getResponseHeaders()
                    .set("Content-Type", body.startsWith("{") ? "application/problem+json" : "text/plain");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(Json.utf8(body));
        });
        return this;
    }

    /** Closes the connection without an answer. */
    public UnsteadyServer hangingUp() {
        faults.add(_ -> {});
        return this;
    }

    /** Closes the connection after so many bytes of the file. */
    public UnsteadyServer cuttingAfter(int bytes) {
        faults.add(exchange -> send(exchange, offset(exchange), bytes));
        return this;
    }

    /** Keeps the connection open without an answer. */
    public UnsteadyServer silent() {
        faults.add(_ -> closed.join());
        return this;
    }

    /** Keeps the connection open after so many bytes of the file. */
    public UnsteadyServer stallingAfter(int bytes) {
        faults.add(exchange -> {
            send(exchange, offset(exchange), bytes);
            closed.join();
        });
        return this;
    }

    /** Answers with one page of a list. */
    public UnsteadyServer page(String body) {
        return refusing(200, "", body);
    }

    /** Sends all of the file, whatever range was asked for. */
    public UnsteadyServer ignoringTheRange() {
        faults.add(exchange -> send(exchange, 0, file.length));
        return this;
    }

    /** Answers a request for the file. */
    public void answer(HttpExchange exchange) throws IOException {
        ranges.add(Optional.ofNullable(exchange.getRequestHeaders().getFirst("Range"))
                .orElse(""));
        try (exchange) {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            targets.add(exchange.getRequestURI().toString());
            Optional.ofNullable(faults.poll())
                    .orElse(each -> send(each, offset(each), file.length))
                    .handle(exchange);
        }
    }

    private static int offset(HttpExchange exchange) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst("Range"))
                .map(range -> Integer.parseInt(range.replaceAll("\\D", "")))
                .orElse(0);
    }

    private void send(HttpExchange exchange, int offset, int most) throws IOException {
        exchange.sendResponseHeaders(offset == 0 ? 200 : 206, file.length - offset);
        exchange.getResponseBody().write(file, offset, Math.min(most, file.length - offset));
        exchange.getResponseBody().flush();
    }

    @Override
    public void close() {
        closed.complete(true);
    }
}
