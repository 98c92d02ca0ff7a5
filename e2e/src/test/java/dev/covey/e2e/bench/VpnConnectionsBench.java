package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.PortLayout;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.xray.XrayDriver;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserItem;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToDoubleFunction;

/** Measures short connections, idle connections and a call through Covey's core, beside plain Xray. */
record VpnConnectionsBench(BenchReport report) {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final long USER = 1;
    private static final int CONNECTIONS = 1000;
    private static final int CALL_PACKETS = 250;

    /** The byte with which a client asks for an endless download. Any other is echoed. */
    private static final int DOWNLOAD = 'd';

    /** A server's process, and the port of the HTTP proxy of its client. */
    private record Route(ProcessHandle server, int proxy) {}

    private record Round(double serverMillis, double firstByteMillis) {}

    private interface Work {
        void run() throws IOException;
    }

    void run() throws IOException {
        Path directory = TempDirectories.make();
        TaskRunner tasks = new TaskRunner("bench");
        XrayDriver driver = VpnBench.driver(directory.resolve("core"), tasks);
        try (PlainHaproxy instances = PlainHaproxy.instances(directory, "127.0.0.1");
                PlainHaproxy site = instances.balancer(List.of("localhost"), "");
                PlainXray plain = new PlainXray();
                ServerSocket web = new ServerSocket(0, CONNECTIONS, LOOPBACK)) {
            inBackground(() -> serve(web));
            int sitePort = site.ports().getFirst();
            int own = FreePorts.free();
            int shared = FreePorts.free();
            open(driver, own, shared, sitePort);
            ProcessHandle core = ProcessHandle.current()
                    .descendants()
                    .filter(process -> process.info().commandLine().orElse("").contains("xray serve"))
                    .findFirst()
                    .orElseThrow();
            int peerPort = plain.chain(1, sitePort);
            Route peer = new Route(plain.latest(), plain.client(peerPort));
            Route ours = new Route(core, plain.client(own));
            Route sharing = new Route(core, plain.client(shared));
            for (Route route : List.of(peer, ours, sharing)) {
                await().atMost(Duration.ofMinutes(2))
                        .ignoreExceptions()
                        .untilAsserted(() -> connect(route, web, 0).close());
            }
            // First, while both heaps are still small.
            publish("vpn/idle-connection", idleKibibytes(ours, web), idleKibibytes(peer, web), "KiB", Optional.empty());
            compareShortConnections(ours, sharing, peer, web);
            call(driver, plain, own, ours, web);
        } catch (DriverException e) {
            throw new IOException(e);
        } finally {
            driver.stop(VpnDriver.StopMode.ENDS);
            tasks.close();
            TempDirectories.delete(directory);
        }
    }

    private static void open(XrayDriver driver, int own, int shared, int sitePort) throws DriverException {
        List<InboundConfig> inbounds = PortLayout.arrange(List.of(
                InboundConfig.of(VpnBench.inbound("own", own, sitePort).build()),
                InboundConfig.of(VpnBench.inbound("shared", shared, sitePort).build()),
                InboundConfig.of(VpnBench.inbound("other", shared, sitePort)
                        .addServerNames("other.localhost")
                        .build())));
        driver.ensureRunning();
        driver.route(inbounds);
        for (InboundConfig inbound : inbounds) {
            driver.open(inbound, Map.of(USER, PlainXray.ACCOUNT));
        }
    }

    private void compareShortConnections(Route ours, Route sharing, Route peer, ServerSocket web) throws IOException {
        List<Round> ofOurs = new ArrayList<>();
        List<Round> ofSharing = new ArrayList<>();
        List<Round> ofPeer = new ArrayList<>();
        for (int i = 0; i < report.times(3, 7); i++) {
            ofOurs.add(openMany(ours, web));
            ofPeer.add(openMany(peer, web));
            ofSharing.add(openMany(sharing, web));
        }
        compare("vpn/short", ofOurs, ofPeer);
        compare("vpn/short/shared", ofSharing, ofPeer);
    }

    private void compare(String name, List<Round> ours, List<Round> peer) {
        Optional<BenchTarget> aim = Optional.of(BenchTarget.ratioAtMost(1.1));
        publish(name + "/processor", median(ours, Round::serverMillis), median(peer, Round::serverMillis), "ms", aim);
        publish(
                name + "/first-byte",
                median(ours, Round::firstByteMillis),
                median(peer, Round::firstByteMillis),
                "ms",
                aim);
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return BenchReport.middle(rounds.stream().map(figure::applyAsDouble).toList());
    }

    private void publish(String name, double ours, double peer, String unit, Optional<BenchTarget> aim) {
        report.publish(new BenchResult(name, ours, OptionalDouble.of(peer), unit, aim));
    }

    /** Xray ends a connection up to two seconds after its client, and that is part of its price. */
    private static Round openMany(Route route, ServerSocket web) throws IOException {
        Duration before = route.server().info().totalCpuDuration().orElseThrow();
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            long begun = System.nanoTime();
            try (Socket _ = connect(route, web, 0)) {
                millis.add((System.nanoTime() - begun) / 1e6);
            }
        }
        TaskRunner.pause(Duration.ofSeconds(4));
        Duration used = route.server().info().totalCpuDuration().orElseThrow().minus(before);
        return new Round((double) used.toMillis(), BenchReport.middle(millis));
    }

    private static double idleKibibytes(Route route, ServerSocket web) throws IOException {
        long before = residentKibibytes(route.server());
        List<Socket> open = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                open.add(connect(route, web, 0));
            }
            return (double) (residentKibibytes(route.server()) - before) / CONNECTIONS;
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    private static long residentKibibytes(ProcessHandle process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private void call(XrayDriver driver, PlainXray plain, int server, Route route, ServerSocket web)
            throws IOException, DriverException {
        driver.assign(
                AccountNumbers.ITEM_PREFIX + USER,
                Optional.of(Item.newBuilder()
                        .setUser(UserItem.newBuilder().setSpeedLimitMbps(20))
                        .build()));
        driver.ensureRunning();
        List<Socket> downloads = new ArrayList<>();
        try (DatagramSocket echo = new DatagramSocket(0, LOOPBACK)) {
            inBackground(() -> {
                for (DatagramPacket packet = new DatagramPacket(new byte[160], 160); ; echo.send(packet)) {
                    echo.receive(packet);
                }
            });
            int forwarder = plain.udpClient(server, echo.getLocalPort());
            double alone = BenchReport.middle(roundTripMillis(forwarder));
            for (int i = 0; i < 8; i++) {
                Socket download = connect(route, web, DOWNLOAD);
                downloads.add(download);
                inBackground(() -> download.getInputStream().transferTo(OutputStream.nullOutputStream()));
            }
            List<Double> millis = roundTripMillis(forwarder);
            report.publish(BenchResult.alone(
                    "vpn/call/answered", 100.0 * millis.size() / CALL_PACKETS, "%", BenchTarget.atLeast(99)));
            report.publish(BenchResult.alone(
                    "vpn/call/added-delay-p99",
                    millis.get(millis.size() * 99 / 100) - alone,
                    "ms",
                    BenchTarget.atMost(50)));
        } finally {
            for (Socket download : downloads) {
                download.close();
            }
        }
    }

    /** Sends 50 packets a second, and returns the sorted round trips of those that are answered. */
    private static List<Double> roundTripMillis(int port) throws IOException {
        List<Double> millis = new CopyOnWriteArrayList<>();
        try (DatagramSocket socket = new DatagramSocket()) {
            inBackground(() -> {
                while (true) {
                    DatagramPacket packet = new DatagramPacket(new byte[160], 160);
                    socket.receive(packet);
                    millis.add((System.nanoTime()
                                    - ByteBuffer.wrap(packet.getData()).getLong())
                            / 1e6);
                }
            });
            for (int i = 0; i < CALL_PACKETS; i++) {
                socket.send(new DatagramPacket(
                        ByteBuffer.allocate(160).putLong(System.nanoTime()).array(), 160, LOOPBACK, port));
                TaskRunner.pause(Duration.ofMillis(20));
            }
            TaskRunner.pause(Duration.ofMillis(500));
        }
        return millis.stream().sorted().toList();
    }

    /** Returns once the first byte of the answer has arrived. */
    private static Socket connect(Route route, ServerSocket web, int request) throws IOException {
        Socket socket = new Socket(new Proxy(Proxy.Type.HTTP, new InetSocketAddress(LOOPBACK, route.proxy())));
        try {
            socket.connect(web.getLocalSocketAddress());
            socket.getOutputStream().write(request);
            new DataInputStream(socket.getInputStream()).readByte();
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static void serve(ServerSocket web) throws IOException {
        while (true) {
            Socket accepted = web.accept();
            inBackground(() -> {
                try (accepted) {
                    int request = accepted.getInputStream().read();
                    byte[] answer = new byte[request == DOWNLOAD ? 1 << 16 : 1];
                    do {
                        accepted.getOutputStream().write(answer);
                    } while (request == DOWNLOAD || accepted.getInputStream().read() >= 0);
                }
            });
        }
    }

    private static void inBackground(Work work) {
        Thread.startVirtualThread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // Its socket was closed, which is how all of this work ends.
            }
        });
    }
}
