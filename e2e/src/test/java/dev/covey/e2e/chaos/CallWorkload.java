package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TrafficClient;
import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A voice call, for which it gives the VPN's users a speed limit and an exit. The call must be answered after each
 * round, and its peer must never see the worker's own address.
 */
final class CallWorkload implements ChaosWorkload {

    private static final int PORT = 7007;
    private static final int PACKET_BYTES = 160;

    private final ChaosCluster cluster;
    private final Queue<DatagramSocket> sockets = new ConcurrentLinkedQueue<>();
    private final Queue<ChaosFinding> leaks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger answered = new AtomicInteger();
    private volatile @Nullable DatagramSocket phone;
    private volatile double answeredAt;

    private interface Receiver {
        void accept(DatagramSocket socket, DatagramPacket packet) throws IOException;
    }

    CallWorkload(ChaosCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void start() {

        cluster.await("the VPN's last user exists", () -> cluster.api("users/xray"));
        LabHost server = cluster.resolve(TrafficWorkload.VPN_SERVER);
        cluster.traffic.startCallApp("caller", server, PORT);
        cluster.await(
                "the exit is up",
                () -> assertThat(cluster.api("exits/proxy").at("/status/state").asString())
                        .isEqualTo("Up"));
        listen(
                cluster.traffic.internet,
                new InetSocketAddress(TrafficClient.WEB_SERVER, PORT),
                _ -> {},
                (socket, packet) -> {
                    if (packet.getAddress().getHostAddress().equals(server.address())) {
                        leaks.add(new ChaosFinding(
                                cluster.clock.now(), "call", "The peer sees the worker's own address."));
                    }
                    socket.send(packet);
                });
        listen(
                cluster.traffic.client,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                socket -> phone = socket,
                (_, _) -> {
                    answered.incrementAndGet();
                    answeredAt = cluster.clock.now();
                });
    }

    private void listen(LabHost host, InetSocketAddress address, Consumer<DatagramSocket> opened, Receiver receiver) {
        Thread thread = host.threads().newThread(() -> {
            try (DatagramSocket socket = new DatagramSocket(address)) {
                sockets.add(socket);
                opened.accept(socket);
                while (true) {
                    DatagramPacket packet = new DatagramPacket(new byte[PACKET_BYTES], PACKET_BYTES);
                    socket.receive(packet);
                    receiver.accept(socket, packet);
                }
            } catch (IOException e) {
                cluster.log("the call has ended on %s: %s".formatted(host.name(), e.getMessage()));
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(20);
    }

    @Override
    public void tick() {
        DatagramSocket socket = phone;
        if (socket != null) {
            try {
                socket.send(new DatagramPacket(
                        new byte[PACKET_BYTES], PACKET_BYTES, InetAddress.getLoopbackAddress(), PORT));
                sent.incrementAndGet();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void assertHealthy(double since) {
        assertThat(answeredAt).as("the time of the call's last answer").isGreaterThan(since);
    }

    @Override
    public void finish(ChaosTimeline timeline) {
        cluster.log("%,d of the call's %,d packets were answered".formatted(answered.get(), sent.get()));
        sockets.forEach(DatagramSocket::close);
    }

    @Override
    public List<ChaosFinding> findings(ChaosTimeline timeline) {
        return ChaosFinding.condense(leaks.stream(), timeline);
    }
}
