package dev.covey.agent.elastic.balancer.haproxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.covey.wire.v1.MemberItem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A member with a keep-alive timeout. It holds its answers until a whole burst of requests has arrived. */
final class IdleClosingMember implements AutoCloseable {

    final AtomicInteger openConnections = new AtomicInteger();

    /** The connections that this member has closed because they were idle. */
    final AtomicInteger timeouts = new AtomicInteger();

    private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Duration keepAlive;
    private final CountDownLatch burst;

    IdleClosingMember(Duration keepAlive, int burstSize) throws IOException {
        this.keepAlive = keepAlive;
        this.burst = new CountDownLatch(burstSize);
        var _ = threads.submit(this::accept);
    }

    MemberItem.Builder item() {
        return MemberItem.newBuilder().setInstance("idle").setHost("127.0.0.1").setPort(server.getLocalPort());
    }

    private boolean accept() throws IOException {
        while (!server.isClosed()) {
            Socket socket = server.accept();
            openConnections.incrementAndGet();
            var _ = threads.submit(() -> answer(socket));
        }
        return true;
    }

    private boolean answer(Socket socket) throws IOException, InterruptedException {
        try (socket) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.isEmpty()) {
                    burst.countDown();
                    burst.await();
                    socket.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(ISO_8859_1));
                    socket.setSoTimeout((int) keepAlive.toMillis());
                }
            }
        } catch (SocketTimeoutException e) {
            timeouts.incrementAndGet();
        } finally {
            openConnections.decrementAndGet();
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
