package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.egress.EgressPolicy;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The real core between a site, an echo server and real clients; skipped where there is no core. */
abstract class XrayFixture {

    static final Duration LONG = Duration.ofSeconds(30);
    static final String ONE = "11111111-1111-4111-8111-111111111111";
    static final String TWO = "22222222-2222-4222-8222-222222222222";

    @TempDir
    Path directory;

    final TaskRunner tasks = new TaskRunner("test");
    private HostState host = HostState.unwatched(HostPrograms.system(), tasks, Clock.system());
    final Path xray = RealCore.xray();
    TestRealityKeys keys = new TestRealityKeys("", "");
    Lab lab = Lab.NONE;
    Set<Integer> ownPorts = Set.of();
    long memoryBytes = 1L << 30;
    volatile Set<Long> unassigned = Set.of();
    VpnDriver driver = Lab.noDriver();

    /** What stands around the driver. */
    record Lab(TlsSite site, EchoServer echo) {
        @SuppressWarnings("NullAway") // replaced before each test
        static final Lab NONE = new Lab(null, null);

        @SuppressWarnings("NullAway") // replaced before each test
        static VpnDriver noDriver() {
            return null;
        }
    }

    @BeforeEach
    void begin() throws Exception {
        keys = TestRealityKeys.make();
        lab = new Lab(new TlsSite(directory), new EchoServer());
        driver = driver();
    }

    @AfterEach
    void end() throws IOException {
        driver.stop(VpnDriver.StopMode.ENDS);
        tasks.close();
        lab.site().close();
        lab.echo().close();
    }

    VpnDriver driver() {
        return driver("core");
    }

    VpnDriver driver(String home) {
        XraySettings settings = new XraySettings(
                xray, directory.resolve(home), ownPorts, () -> memoryBytes, account -> !unassigned.contains(account));
        // Only the latest driver has an agent that repairs its tables.
        host.close();
        host = new HostState(HostPrograms.system(), tasks, Clock.system());
        return new XrayDriver(settings, host, Clock.system(), IdGenerator.secure(), tasks);
    }

    InboundConfig inbound(String id, int port) {
        return withPolicy(id, port, allowing("127.0.0.1"));
    }

    InboundConfig withPolicy(String id, int port, EgressPolicy policy) {
        return new InboundConfig(
                id,
                "vlessReality",
                port,
                new HostPort("localhost", lab.site().port()),
                policy.needsSniffing(),
                keys.privateKey(),
                List.of("ab12", "00ff"),
                policy);
    }

    ProcessHandle core() {
        return ProcessHandle.current()
                .children()
                .filter(p -> p.info().commandLine().orElse("").contains(directory + "/core"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the largest resident memory that the core has had. */
    long peakBytes() {
        String status = KernelFiles.read(Path.of("/proc/" + core().pid() + "/status"));
        return 1024
                * KernelFiles.numberAfter(status.replaceAll("\\s", ""), "VmHWM:")
                        .orElseThrow();
    }

    List<VpnClient> clients(InboundConfig inbound, String credential) throws IOException {
        VpnClient own = client(inbound, credential);
        if (RealCore.singBox().isEmpty()) {
            return List.of(own);
        }
        return List.of(own, VpnClient.singBox(RealCore.singBox().get(), directory, profile(inbound, credential)));
    }

    VpnClient client(InboundConfig inbound, String credential) throws IOException {
        return VpnClient.xray(xray, directory, profile(inbound, credential));
    }

    VpnClient.Profile profile(InboundConfig inbound, String credential) {
        return new VpnClient.Profile(
                "127.0.0.1",
                inbound.port(),
                inbound.masquerade().host(),
                credential,
                keys.publicKey(),
                inbound.shortIds().getFirst(),
                "0.0.0.0");
    }

    Bytes counted(long user) {
        return driver.read()
                .map(TrafficReading::users)
                .map(users -> users.getOrDefault(user, Bytes.NONE))
                .orElse(Bytes.NONE);
    }

    static void echo(Socket socket, int size) throws IOException {
        byte[] sent = new byte[size];
        new Random(size).nextBytes(sent);
        Thread writer = Thread.ofVirtual().start(() -> {
            try {
                socket.getOutputStream().write(sent);
                socket.getOutputStream().flush();
            } catch (IOException e) {
                // The reader will miss it.
            }
        });
        assertThat(socket.getInputStream().readNBytes(size)).isEqualTo(sent);
        assertThat(writer).isNotNull();
    }

    void assertCut(Socket socket) {
        await().atMost(LONG).until(() -> !goesOn(socket));
    }

    static boolean goesOn(Socket socket) {
        try {
            socket.setSoTimeout(2_000);
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    static int read(Socket socket) {
        try {
            return socket.getInputStream().read();
        } catch (IOException e) {
            return -1;
        }
    }

    static EgressPolicy policy(boolean blockTorrents, EgressItem.Builder egress) {
        return EgressPolicy.of(InboundItem.newBuilder()
                .setBlockTorrents(blockTorrents)
                .setEgress(egress)
                .build());
    }

    static EgressPolicy allowing(String... networks) {
        return new EgressPolicy(Stream.of(networks).map(CidrBlock::parse).toList(), List.of());
    }
}
