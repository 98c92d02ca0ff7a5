package dev.covey.master.cluster.addresses;

import dev.covey.runtime.net.ConnectionLimiter;
import dev.covey.runtime.net.RateLimiter;
import dev.covey.runtime.net.SocketAcceptor;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Receives DNS queries on one address over UDP and TCP (RFC 1035, 7766). */
final class DnsListener implements AutoCloseable {

    private static final int SMALL = 512;
    private static final int MAX_OVER_TCP = 4096;
    private static final int MAX_CONNECTIONS = 256;
    private static final int MAX_PER_NETWORK = 16;
    private static final Duration LIFETIME = Duration.ofSeconds(10);
    private static final int MAX_QUESTIONS = 16;
    private static final int IDLE_MILLIS = 5000;

    private final QueryHandler handler;
    private final ResponseRateLimiter limiter;
    private final DatagramSocket packets;
    private final ServerSocket connections;
    private final CountDownLatch taken = new CountDownLatch(2);

    /** Builds the response to a packet within a size limit. */
    @FunctionalInterface
    interface QueryHandler {
        Optional<byte[]> answer(byte[] packet, int most);
    }

    DnsListener(InetSocketAddress at, QueryHandler handler, TaskRunner tasks, Clock clock) throws IOException {
        this.handler = handler;
        this.limiter = new ResponseRateLimiter(clock);
        packets = new DatagramSocket(at);
        try {
            connections = new ServerSocket(at.getPort(), MAX_CONNECTIONS, at.getAddress());
        } catch (IOException e) {
            packets.close();
            throw e;
        }
        SocketAcceptor acceptor = new SocketAcceptor(
                new ConnectionLimiter(MAX_CONNECTIONS, MAX_PER_NETWORK),
                RateLimiter.forConnections(clock),
                LIFETIME,
                tasks);
        // During a flood these loops never wait, so virtual threads would starve all requests.
        tasks.executeHeavy(() -> untilClosed(this::takePackets));
        tasks.executeHeavy(() -> untilClosed(() -> acceptor.serve(connections, this::converse)));
    }

    private void untilClosed(Runnable taking) {
        try {
            taking.run();
        } finally {
            taken.countDown();
        }
    }

    /** Throws unless both the UDP and the TCP port can be bound. */
    static void tryOut(InetSocketAddress at) throws IOException {
        try (DatagramSocket _ = new DatagramSocket(at);
                ServerSocket _ = new ServerSocket(at.getPort(), 1, at.getAddress())) {
            // Both ports are free.
        }
    }

    private void takePackets() {
        DatagramPacket packet = new DatagramPacket(new byte[SMALL], SMALL);
        while (!packets.isClosed()) {
            try {
                packet.setLength(SMALL);
                packets.receive(packet);
                byte[] question = Arrays.copyOf(packet.getData(), packet.getLength());
                Optional<byte[]> answer = switch (limiter.due(packet.getAddress())) {
                    case ANSWER -> handler.answer(question, SMALL);
                    case HINT -> AuthoritativeResponder.askByTcp(question);
                    case NOTHING -> Optional.empty();
                };
                if (answer.isPresent()) {
                    byte[] bytes = answer.get();
                    packets.send(new DatagramPacket(bytes, bytes.length, packet.getSocketAddress()));
                }
            } catch (IOException e) {
                // The socket was closed or the client is unreachable; the loop decides.
            }
        }
    }

    private void converse(Socket connection) throws IOException {
        connection.setSoTimeout(IDLE_MILLIS);
        DataInputStream in = new DataInputStream(connection.getInputStream());
        for (int i = 0; i < MAX_QUESTIONS; i++) {
            int length = in.readUnsignedShort();
            Optional<byte[]> answer =
                    length > SMALL ? Optional.empty() : handler.answer(in.readNBytes(length), MAX_OVER_TCP);
            if (answer.isEmpty()) {
                return;
            }
            byte[] bytes = answer.get();
            ByteBuffer framed = ByteBuffer.allocate(2 + bytes.length);
            framed.putShort((short) bytes.length).put(bytes);
            connection.getOutputStream().write(framed.array());
        }
    }

    /** Closes the sockets and waits for the reader threads, which would keep the port bound. */
    @Override
    public void close() {
        packets.close();
        try {
            connections.close();
        } catch (IOException e) {
            // The socket is closed regardless.
        }
        try {
            boolean _ = taken.await(IDLE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
