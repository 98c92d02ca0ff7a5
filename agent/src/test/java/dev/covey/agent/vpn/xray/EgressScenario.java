package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.egress.EgressPolicy;
import dev.covey.model.json.Json;
import dev.covey.wire.v1.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** What a hostile user tries, through the real core and kernel. {@link EgressTest} starts it. */
final class EgressScenario extends XrayFixture {
    private static final List<String> PUBLIC = List.of("11.1.1.1", "2a01::1");
    private static final String OWN = "11.0.0.1";
    private static final String NODE = "11.9.9.9";

    /** One address of each entry in IANA's special-purpose registries that a host can have. */
    private static final List<String> PRIVATE = words("""
                    10.1.1.1 100.64.0.1 172.31.0.1 192.0.0.9 192.0.0.170 192.0.2.1 192.31.196.1
                    192.52.193.1 192.88.99.1 192.168.0.1 192.175.48.1 198.19.0.1 198.51.100.1
                    203.0.113.1 240.0.0.1 ::ffff:10.1.1.2 64:ff9b::7f00:1 64:ff9b:1::1 100::1
                    2001::1 2001:2::1 2001:20::1 2001:db8::1 2002:7f00:1::1 2620:4f:8000::1
                    3fff::1 5f00::1 fd00::1 fec0::1\
                    """);

    /** Not even an allow list of all networks opens these. */
    private static final List<String> MACHINES = words("""
                    127.0.0.1 127.9.9.9 0.0.0.0 :: ::1 ::ffff:127.0.0.1 169.254.169.254
                    168.63.129.16 100.100.100.200 fd00:ec2::254 11.0.0.1 2a00::1 11.9.9.9
                    11.8.8.8 10.9.9.9 11.0.0.255
\
""");

    private static final List<String> ADDRESSES =
            Stream.of(PUBLIC, PRIVATE, MACHINES).flatMap(List::stream).toList();
    private static final List<String> ALL = withNames(ADDRESSES);

    static void main() throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((_, e) -> {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        List<String> hosts = new ArrayList<>(
                ADDRESSES.stream().map(each -> each + " " + name(each)).toList());
        // A name with several addresses takes another path in the core, which races them.
        hosts.addAll(List.of(
                "127.0.0.1 localhost",
                OWN + " own.test",
                "2a00::1 own.test",
                "11.1.1.1 dual.test",
                "2a01::1 dual.test"));
        Files.write(Path.of("/etc/hosts"), hosts);
        AddressEcho.main();
        AddressEcho.serveRebindingDns();
        EgressScenario scenario = new EgressScenario();
        scenario.directory = Path.of("").toAbsolutePath();
        scenario.begin();
        scenario.run();
        System.exit(0);
    }

    private void run() throws Exception {
        InboundConfig customers = inbound("customers", 443, allowing());
        InboundConfig staff = inbound("staff", 444, allowing("0.0.0.0/0", "10.0.0.0/8", "::/0"));
        String core = driver.ensureRunning();
        driver.open(customers, Map.of(1L, ONE));
        driver.open(staff, Map.of(1L, ONE));
        assertThat(driver.warnings()).isEmpty();
        VpnClient customer = client(customers, ONE);
        VpnClient employee = client(staff, ONE);
        await().atMost(LONG).until(() -> nft("list ruleset").contains("11.8.8.8"));
        await().atMost(LONG).until(() -> reachedByTcp(customer, PUBLIC).equals(PUBLIC));

        assertReaches(
                employee,
                withNames(Stream.concat(PUBLIC.stream(), PRIVATE.stream()).toList()));
        assertReaches(customer, withNames(PUBLIC));
        assertThat(reachedByTcp(customer, words("own.test dual.test"))).containsExactly("dual.test");
        assertRebindingFails(customer);
        assertThat(ask(customer, NODE, AddressEcho.PUBLIC_PORT)).isEqualTo(NODE);
        assertThat(ask(customer, OWN, AddressEcho.PUBLIC_PORT)).isEqualTo(OWN);

        driver.route(List.of(customers, inbound("staff", 444, allowing(NODE))));
        nft("flush ruleset");
        await().atMost(LONG).until(() -> !nft("list tables").isEmpty());
        driver.stop(VpnDriver.StopMode.GOES_ON);
        assertReaches(employee, withNames(List.of("11.1.1.1", "2a01::1", NODE)));

        shell("nft flush ruleset && mount --bind /bin/false $(command -v nft)");
        assertThat(reachedByTcp(customer, withNames(words("127.0.0.1 10.1.1.1"))))
                .as("without agent and filter")
                .isEmpty();
        driver = driver();
        assertThat(driver.ensureRunning()).isEqualTo(core);
        driver.route(List.of(customers, staff));
        assertThat(driver.warnings()).singleElement().asString().contains("nftables");
        assertThat(reachedByTcp(customer, ALL))
                .containsAll(withNames(PUBLIC))
                .doesNotContain(NODE)
                .isSubsetOf(withNames(words("11.1.1.1 2a01::1 11.0.0.1 2a00::1 11.9.9.9 11.8.8.8")));
        assertRebindingFails(customer);

        assertThat(customer.udpEchoes(List.of("11.1.1.1"), AddressEcho.PORT, 1)).hasSize(1);
        shell("ip -n world route add blackhole 11.2.2.2");
        assertThat(customer.udpEchoes(words("11.2.2.2 10.1.1.1"), AddressEcho.PORT, 0))
                .isEmpty();
    }

    /** All UDP packets use one session, of which routing sees only the first destination. */
    private static void assertReaches(VpnClient client, List<String> expected) throws Exception {
        assertThat(reachedByTcp(client, ALL)).as("TCP").hasSameElementsAs(expected);
        assertThat(client.udpEchoes(ALL, AddressEcho.PORT, expected.size()))
                .as("UDP")
                .hasSameElementsAs(expected);
    }

    private static void assertRebindingFails(VpnClient client) {
        assertThat(Stream.generate(() -> ask(client, "rebind.test", AddressEcho.PORT))
                        .limit(6))
                .contains("11.1.1.1")
                .doesNotContain("10.1.1.1");
    }

    private static List<String> reachedByTcp(VpnClient client, List<String> hosts) {
        Map<String, Future<String>> answers = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            hosts.forEach(host -> answers.put(host, threads.submit(() -> ask(client, host, AddressEcho.PORT))));
        }
        answers.values().removeIf(answer -> answer.resultNow().isEmpty());
        return List.copyOf(answers.keySet());
    }

    /** The request names a public host, for the core to sniff. */
    private static String ask(VpnClient client, String host, int port) {
        try (Socket socket = client.connect(host, port)) {
            socket.getOutputStream().write(Json.utf8("GET / HTTP/1.1\r\nHost: " + name("11.1.1.1") + "\r\n\r\n"));
            return Objects.requireNonNullElse(
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                            .readLine(),
                    "");
        } catch (IOException e) {
            return "";
        }
    }

    private InboundConfig inbound(String id, int port, EgressPolicy policy) {
        InboundConfig plain = inbound(id, port);
        List<NodeAddress> nodes = Stream.of(OWN, NODE, name("11.8.8.8"), "10.9.9.9")
                .map(host -> NodeAddress.newBuilder()
                        .setHost(host)
                        .addPublicPorts(AddressEcho.PUBLIC_PORT)
                        .build())
                .toList();
        return new InboundConfig(
                id,
                plain.protocol(),
                port,
                plain.masquerade(),
                true,
                plain.privateKey(),
                plain.shortIds(),
                new EgressPolicy(policy.allowed(), nodes));
    }

    private static String nft(String command) throws IOException {
        return shell("nft " + command);
    }

    private static String shell(String script) throws IOException {
        return new HostPrograms("/bin").output("sh", "-c", script);
    }

    private static List<String> withNames(List<String> addresses) {
        return addresses.stream().flatMap(each -> Stream.of(each, name(each))).toList();
    }

    private static String name(String address) {
        return "to" + address.replaceAll("[.:]", "-") + "x.test";
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }
}
