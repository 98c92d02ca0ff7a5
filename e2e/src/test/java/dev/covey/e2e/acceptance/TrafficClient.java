package dev.covey.e2e.acceptance;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import jdk.net.ExtendedSocketOptions;

/**
 * The traffic of a {@link TrafficLab}. It uses plain sockets, so no library hides a failure behind a retry. It prints
 * one line for each request, {@code KIND ok} or {@code KIND START_NANOS END_NANOS failed ...}, and runs until the file
 * {@code /root/stop} exists.
 */
public final class TrafficClient {
    /** The addresses at which the cluster is reached, as DNS would give them. */
    public static final String BALANCERS = "/root/balancers";

    public static final String WEB_SERVER = "11.77.0.21";

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final AtomicInteger TURN = new AtomicInteger();

    private final StringBuilder received = new StringBuilder();
    private Socket socket = new Socket();
    private String peer = "";

    private interface Exchange {
        void run(TrafficClient client) throws IOException;
    }

    private TrafficClient() {}

    /** Starts all clients. */
    public static void main(String[] arguments) {
        for (int i = 0; i < 4; i++) {
            repeat("keep-alive", 200, client -> client.http("/version", "keep-alive"));
            repeat("close", 200, client -> client.http("/version", "close"));
            repeat("slow", 100L * i, client -> client.http("/cgi-bin/slow", "close"));
        }
        Map.of("sing-box", 2080, "xray", 10808).forEach((app, socks) -> {
            repeat(app, 1000, client -> client.download(socks, "/100000"));
            repeat(app, 200, client -> client.download(socks, "/endless/0"));
        });
    }

    private static void repeat(String kind, long pauseMillis, Exchange exchange) {
        Thread.ofPlatform().start(() -> {
            TrafficClient client = new TrafficClient();
            while (!Files.exists(Path.of("/root/stop"))) {
                client = client.attempt(kind, exchange) ? client : new TrafficClient();
                LockSupport.parkNanos(Duration.ofMillis(pauseMillis).toNanos());
            }
        });
    }

    private boolean attempt(String kind, Exchange exchange) {
        received.setLength(0);
        long begun = System.nanoTime();
        try {
            exchange.run(this);
            System.out.println(kind + " ok");
            return true;
        } catch (IOException e) {
            System.out.println("%s %d %d failed via <%s> %s: %s"
                    .formatted(
                            kind,
                            begun,
                            System.nanoTime(),
                            peer,
                            e,
                            received.toString().replaceAll("\\s+", " ")));
            return false;
        }
    }

    private void http(String path, String connection) throws IOException {
        if (!socket.isConnected() || socket.isClosed()) {
            List<String> offered = Files.readAllLines(Path.of(BALANCERS));
            if (offered.isEmpty()) {
                peer = "";
                throw new IOException("no load balancer is offered");
            }
            peer = offered.get(TURN.getAndIncrement() % offered.size());
            socket = new Socket();
            // Notices a machine without power sooner than the read timeout does.
            socket.setKeepAlive(true);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
            socket.connect(new InetSocketAddress(peer, 8000), 10_000);
        }
        request(path, connection);
        readUntil("done\n");
        if (connection.equals("close") || received.indexOf("onnection: close") >= 0) {
            socket.close();
        }
    }

    private void download(int socks, String path) throws IOException {
        try (Socket tunnel = new Socket(
                new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(InetAddress.getLoopbackAddress(), socks)))) {
            socket = tunnel;
            tunnel.connect(new InetSocketAddress(WEB_SERVER, 80), TIMEOUT_MILLIS);
            request(path, "close");
            InputStream body = new BufferedInputStream(tunnel.getInputStream());
            if (!path.startsWith("/endless/")) {
                body.skipNBytes(Long.parseLong(path.substring(1)));
                return;
            }
            for (int b = 0; b != ByteServer.END; ) {
                b = next(body);
            }
        }
    }

    private void request(String path, String connection) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream()
                .write("GET %s HTTP/1.1\r\nHost: web\r\nConnection: %s\r\n\r\n"
                        .formatted(path, connection)
                        .getBytes(StandardCharsets.US_ASCII));
        readUntil("\r\n\r\n");
        if (received.indexOf(" 200 ") != "HTTP/1.1".length()) {
            throw new IOException("bad status");
        }
    }

    private void readUntil(String end) throws IOException {
        while (received.indexOf(end, received.length() - end.length()) < 0) {
            received.append((char) next(socket.getInputStream()));
        }
    }

    private static int next(InputStream in) throws IOException {
        int b = in.read();
        if (b < 0) {
            throw new EOFException();
        }
        return b;
    }
}
