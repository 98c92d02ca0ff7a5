package dev.covey.node.demo;

import dev.covey.runtime.time.Clock;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Counts what the demo's clients experience, and sets their pace. They use plain sockets, so that no library hides a
 * failure behind a retry. Thread-safe.
 */
final class DemoTraffic {

    /** How long a client waits for the next byte. */
    static final int TIMEOUT_MILLIS = 10_000;

    private static final int MAX_HEAD = 16_384;
    private static final double WAVE_SECONDS = 120;

    private final Clock clock;

    /** When each client began the last thing that worked, in monotonic nanoseconds. */
    private final Map<String, Long> served = new HashMap<>();

    /** When each unfinished request began. */
    private final Map<Thread, Long> unfinished = new HashMap<>();

    private Counts counts = new Counts(0, 0, 0, 0, 0);
    private volatile int factor = 1;
    private volatile String lastSiteFailure = "";

    /** Finished downloads through the VPN and requests to the site, which include the failed ones. */
    record Counts(long downloads, long failedDownloads, long cutConnections, long requests, long failedRequests) {

        Counts plus(Counts other, int sign) {
            return new Counts(
                    downloads + sign * other.downloads,
                    failedDownloads + sign * other.failedDownloads,
                    cutConnections + sign * other.cutConnections,
                    requests + sign * other.requests,
                    failedRequests + sign * other.failedRequests);
        }

        String text() {
            return "VPN: %d of %d failed, %d cut.".formatted(failedDownloads, downloads, cutConnections)
                    + (requests == 0 ? "" : " Site: %d of %d failed.".formatted(failedRequests, requests));
        }
    }

    /** One request, from connecting to the last byte. */
    @FunctionalInterface
    interface Exchange {
        void run() throws IOException;
    }

    DemoTraffic(Clock clock) {
        this.clock = clock;
    }

    /** Counts a download through the VPN, and returns whether it succeeded. */
    boolean download(String client, Exchange exchange) {
        return attempt(client, exchange, new Counts(1, 0, 0, 0, 0), new Counts(1, 1, 0, 0, 0))
                .isEmpty();
    }

    /** Counts a request to the site. */
    void visit(String client, Exchange exchange) {
        attempt(client, exchange, new Counts(0, 0, 0, 1, 0), new Counts(0, 0, 0, 1, 1))
                .ifPresent(why -> lastSiteFailure = why);
    }

    /** Returns what the latest failed request to the site got, such as its status line; empty if none has failed. */
    String lastSiteFailure() {
        return lastSiteFailure;
    }

    /** Returns why the exchange has failed, if it has. */
    private Optional<String> attempt(String client, Exchange exchange, Counts success, Counts failure) {
        long begun = clock.nanos();
        synchronized (this) {
            unfinished.put(Thread.currentThread(), begun);
        }
        try {
            exchange.run();
            finish(success);
            served(client, begun);
            return Optional.empty();
        } catch (IOException e) {
            finish(failure);
            return Optional.of(Objects.requireNonNullElse(e.getMessage(), "The connection ended.")
                    .lines()
                    .findFirst()
                    .orElse(""));
        }
    }

    private synchronized void finish(Counts outcome) {
        unfinished.remove(Thread.currentThread());
        counts = counts.plus(outcome, 1);
    }

    /** Counts an open connection that has ended or become unresponsive. */
    void cut() {
        finish(new Counts(0, 0, 1, 0, 0));
    }

    /** Makes {@link #isServedSince} wait for a client. */
    void expect(String client) {
        served(client, clock.nanos());
    }

    /** Notes that a client got what it began to wait for at this time. */
    synchronized void served(String client, long begun) {
        served.merge(client, begun, Math::max);
    }

    /** Returns whether every client has been served since a time, and every earlier request is counted. */
    synchronized boolean isServedSince(long nanos) {
        return served.values().stream().allMatch(begun -> begun > nanos)
                && unfinished.values().stream().allMatch(begun -> begun > nanos);
    }

    long nanos() {
        return clock.nanos();
    }

    synchronized Counts counts() {
        return counts;
    }

    /** Multiplies the rate of all clients. */
    void setFactor(int factor) {
        this.factor = factor;
    }

    /** Returns the pause between requests for an average rate, which rises and falls by 40 % every two minutes. */
    Duration pause(double perSecond) {
        double wave = 1 + 0.4 * Math.sin(2 * Math.PI * clock.nanos() / 1e9 / WAVE_SECONDS);
        return Duration.ofMillis((long) (1000 / (perSecond * wave * factor)));
    }

    /** Sends a GET request, and returns the body of an answer with status 200. */
    static InputStream get(Socket socket, String path) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream().write(ascii("GET %s HTTP/1.0\r\nHost: demo\r\n\r\n".formatted(path)));
        String head = head(socket.getInputStream());
        if (!head.startsWith(" 200 ", "HTTP/1.0".length())) {
            throw new IOException(head);
        }
        return socket.getInputStream();
    }

    /** Reads the first line and the headers of an HTTP message, and nothing of its body. */
    static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0 || head.length() > MAX_HEAD) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
