package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.xray.XrayDriver;
import dev.covey.agent.vpn.xray.XraySettings;
import dev.covey.model.json.Json;
import dev.covey.node.program.XrayLocator;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Measures one download through Covey's cores, beside as many that are configured by hand. The two take turns in short
 * rounds. The download is TLS 1.3, like most traffic, and the only kind that Xray can splice.
 */
record VpnBench(BenchReport report) {

    private static final BenchTarget AIM = BenchTarget.ratioAtLeast(0.95);
    private static final long USER = 1;
    private static final String WEB_SERVER = """
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout web.key -out web.pem
            ln -s /dev/zero zeros
            exec openssl s_server -quiet -WWW -key web.key -cert web.pem -accept 127.0.0.1:$0
            """;
    private static final Duration ROUND = Duration.ofSeconds(2);

    /**
     * Vision stops encrypting at a read that holds whole records. In a flood that is luck, so the session tickets go
     * first.
     */
    private static final Duration AFTER_HANDSHAKE = Duration.ofMillis(500);

    private record Round(double megabitsPerSecond, double coreSecondsPerGigabyte) {}

    void run() throws IOException {
        if (!Files.isExecutable(PlainXray.PROGRAM) || !Files.isExecutable(PlainHaproxy.PROGRAM)) {
            report.say("Xray or HAProxy is not on this machine: the VPN is left out.");
            return;
        }
        measure(1, "1-hop");
        measure(3, "3-hops");
        new VpnConnectionsBench(report).run();
        new VpnDistanceBench(report).run();
    }

    private void measure(int hops, String name) throws IOException {
        Path directory = TempDirectories.make();
        int webPort = FreePorts.free();
        Process web = new ProcessBuilder("sh", "-ec", WEB_SERVER, Integer.toString(webPort))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        TaskRunner tasks = new TaskRunner("bench");
        List<XrayDriver> drivers = IntStream.range(0, hops)
                .mapToObj(i -> driver(directory.resolve("core-" + i), tasks))
                .toList();
        try (PlainHaproxy instances = PlainHaproxy.instances(directory, "127.0.0.1");
                PlainHaproxy site = instances.balancer(List.of("localhost"), "");
                PlainXray plain = new PlainXray()) {
            int ours = plain.client(open(drivers, site.ports().getFirst()));
            int peer = plain.client(plain.chain(hops, site.ports().getFirst()));
            drivers.getFirst().warnings().forEach(report::say);
            // The agent reads the counters each second, and that is part of the price.
            TaskRunner.Cancel meter = tasks.every(Duration.ofSeconds(1), drivers.getFirst()::read);
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() -> download(ours, webPort).megabitsPerSecond() > 1
                            && download(peer, webPort).megabitsPerSecond() > 1);
            compare(name, ours, peer, webPort);
            meter.cancel();
        } catch (DriverException e) {
            throw new IOException(e);
        } finally {
            drivers.forEach(driver -> driver.stop(VpnDriver.StopMode.ENDS));
            tasks.close();
            web.destroyForcibly();
            TempDirectories.delete(directory);
        }
    }

    private void compare(String name, int ours, int peer, int webPort) throws IOException {
        List<Round> ofOurs = new ArrayList<>();
        List<Round> ofPeer = new ArrayList<>();
        for (int i = 0; i < report.times(3, 9); i++) {
            ofOurs.add(download(ours, webPort));
            ofPeer.add(download(peer, webPort));
        }
        OptionalDouble rate = OptionalDouble.of(median(ofPeer, Round::megabitsPerSecond));
        report.publish(new BenchResult(
                "vpn/" + name, median(ofOurs, Round::megabitsPerSecond), rate, "Mbit/s", Optional.of(AIM)));
        OptionalDouble cost = OptionalDouble.of(median(ofPeer, Round::coreSecondsPerGigabyte));
        report.publish(new BenchResult(
                "vpn/" + name + "/processor",
                median(ofOurs, Round::coreSecondsPerGigabyte),
                cost,
                "s/GB",
                Optional.of(BenchTarget.ratioAtMost(1.1))));
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return BenchReport.middle(rounds.stream().map(figure::applyAsDouble).toList());
    }

    /** Returns a Reality inbound whose users may reach loopback. */
    static InboundItem.Builder inbound(String id, int port, int sitePort) {
        return InboundItem.newBuilder()
                .setId(id)
                .setProtocol("vlessReality")
                .setPort(port)
                .setMasqueradeHost("localhost")
                .setMasqueradePort(sitePort)
                .setPrivateKey(PlainXray.KEYS.privateKey())
                .addShortIds(PlainXray.SHORT_ID)
                .setEgress(EgressItem.newBuilder().addAllowedNetworks("127.0.0.1"));
    }

    static XrayDriver driver(Path home, TaskRunner tasks) {
        return new XrayDriver(
                new XraySettings(XrayLocator.find().orElseThrow(), home),
                new HostState(HostPrograms.system(), tasks, Clock.system()),
                Clock.system(),
                IdGenerator.secure(),
                tasks);
    }

    /** Opens a chain from its exit backwards, and returns the port of its entry. */
    private static int open(List<XrayDriver> drivers, int sitePort) throws DriverException {
        int next = 0;
        for (int i = drivers.size() - 1; i >= 0; i--) {
            InboundItem.Builder item = inbound("bench", FreePorts.free(), sitePort);
            EgressItem.Builder egress = item.getEgressBuilder();
            if (i > 0) {
                egress.getChainBuilder().setCredential(PlainXray.ACCOUNT);
            }
            if (next != 0) {
                egress.getChainBuilder()
                        .getNextBuilder()
                        .setHost("127.0.0.1")
                        .setPort(next)
                        .setServerName("localhost")
                        .setPublicKey(PlainXray.KEYS.publicKey())
                        .setShortId(PlainXray.SHORT_ID)
                        .setCredential(PlainXray.ACCOUNT);
            }
            drivers.get(i).ensureRunning();
            drivers.get(i)
                    .open(
                            InboundConfig.of(item.build()),
                            Map.of(i == 0 ? USER : VpnDriver.HOP_USER, PlainXray.ACCOUNT));
            next = item.getPort();
        }
        return next;
    }

    private static Round download(int proxyPort, int webPort) throws IOException {
        Process client = new ProcessBuilder(
                        "openssl s_client -brief -ign_eof -tls1_3 -proxy 127.0.0.1:%d -connect 127.0.0.1:%d"
                                .formatted(proxyPort, webPort)
                                .split(" "))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream request = client.getOutputStream()) {
            if (client.errorReader().lines().noneMatch("CONNECTION ESTABLISHED"::equals)) {
                throw new IOException("No connection through the client at port " + proxyPort);
            }
            TaskRunner.pause(AFTER_HANDSHAKE);
            long used = coreNanos();
            request.write(Json.utf8("GET /zeros HTTP/1.0\r\n\r\n"));
            request.flush();
            long start = System.nanoTime();
            TaskRunner.pause(ROUND);
            // The second line, "wchar: N", has the bytes that the client has written to its output.
            String written =
                    Files.readAllLines(Path.of("/proc/" + client.pid() + "/io")).get(1);
            double bytes = (double) Long.parseLong(written.split(" ")[1]);
            return new Round(bytes * 8e3 / (System.nanoTime() - start), (coreNanos() - used) / bytes);
        } finally {
            client.destroyForcibly();
        }
    }

    /** Returns the processor time of all cores, the clients' too. */
    private static long coreNanos() {
        return ProcessHandle.current()
                .descendants()
                .map(ProcessHandle::info)
                .filter(process -> process.command().orElse("").endsWith("xray"))
                .flatMap(process -> process.totalCpuDuration().stream())
                .mapToLong(Duration::toNanos)
                .sum();
    }
}
