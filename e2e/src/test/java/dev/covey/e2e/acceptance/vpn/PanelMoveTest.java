package dev.covey.e2e.acceptance.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.ApiClient;
import dev.covey.e2e.acceptance.BrowserStory;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.FencedCodeBlock;
import dev.covey.e2e.acceptance.InProcessCli;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.ShellWords;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Moves the databases of the real panels to one server, in turn, and uses what their users hold. */
@Tag("acceptance")
@Tag("long")
final class PanelMoveTest {
    static final Path SAMPLES =
            Path.of("../importer/src/test/panels").toAbsolutePath().normalize();
    private static final Path GUIDE = Path.of("../docs/coming-from-a-vpn-panel.md");
    private static final Duration BOUND = Duration.ofMinutes(3);

    private static final String NAMES = """
            echo 10.77.0.1 vpn.example.com fi.example.com cdn.example.com panel.example.com >>/etc/hosts
            echo 11.77.0.21 www.example.org example.org news.example.org >>/etc/hosts
            ip route add 11.77.0.0/24 dev eth0
            """;

    private static final String CERTIFICATES = """
            cd /root; new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30'
            $new -subj /CN=authority -keyout ca.key -out ca.pem
            $new -subj /CN=vpn -CA ca.pem -CAkey ca.key -addext 'subjectAltName=DNS:*.example.com' \\
                -addext basicConstraints=CA:FALSE -keyout key.pem -out fullchain.pem
            for place in x-ui/cert marzban/certs pasarguard/certs remnawave/certs; do
                mkdir -p /var/lib/$place && cp key.pem fullchain.pem /var/lib/$place
            done
            ln -s /var/lib/x-ui/cert /root/cert
            """;

    /** Stands in for 3x-ui: runs Xray as the panel configured it, and writes the last traffic when it stops. */
    private static final String PANEL = """
            #!/bin/sh
            cd /etc/x-ui
            if [ $1 = stop ]; then kill $(cat pid) && cp last x-ui.db; exit; fi
            setsid XRAY run -c config.json >log 2>&1 </dev/null &
            echo $! >pid
            """;

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<>(PanelMoveTest::start);

    record Hosts(TestMachines machines, LabHost server, LabHost phone) {
        String covey(String arguments) {
            return machines.covey(server, arguments);
        }

        long used(String user) {
            return TestMachines.asked(server, "users/" + user).path("usedBytes").asLong();
        }
    }

    /** Adds the hosts, with the names and certificates that the samples need. */
    static Hosts network(TestMachines machines) {
        LabHost server = machines.host("one", 1);
        LabHost phone = machines.host("phone", 2);
        LabHost web = machines.host("web", 21);
        web.address("11.77.0.21/24");
        machines.startSite(web, 443);
        machines.startWeb(web);
        server.run(NAMES + CERTIFICATES);
        phone.run(NAMES
                + "ip route add prohibit 11.77.0.21; echo '%s' >/root/ca.pem"
                        .formatted(server.run("cat /root/ca.pem")));
        return new Hosts(machines, server, phone);
    }

    private static Hosts start(TestMachines machines) {
        Hosts hosts = network(machines);
        LabHost server = hosts.server();
        install(server, "covey", "#!/bin/sh\nexec env " + machines.command("\"$@\""));
        install(server, "x-ui", PANEL.replace("XRAY", TestMachines.program("xray", "COVEY_XRAY")));
        TestMachines.ready(
                server, machines.start(server, "node", "create vpn --port-base 9440 --public-address vpn.example.com"));
        return hosts;
    }

    private static void install(LabHost host, String name, String script) {
        host.run("cd /usr/local/bin && echo %2$s >%1$s && chmod +x %1$s".formatted(name, ShellWords.quote(script)));
    }

    /** The panels all want the same ports. */
    @AfterEach
    void removePanel() {
        ApiClient api = InProcessCli.client(CLUSTER.get().server());
        api.list("/v1/clusters/self/panels")
                .path("items")
                .forEach(panel -> api.delete(
                        "/v1/clusters/self/panels/" + panel.path("id").asString() + "?destroyData=true"));
        for (String kind : List.of("users", "inbounds", "routes")) {
            JsonNode result = api.post(
                            "/v1/clusters/self/" + kind + ":bulk?destroyData=true",
                            Map.of("action", "delete", "filter", "name!=-"))
                    .json();
            assertThat(result.path("failed").asInt()).as(result::toString).isZero();
        }
        api.post("/v1/clusters/self/trash:empty", Map.of("forever", true));
    }

    @ParameterizedTest
    @CsvSource({
        "marzban, marzban, https://panel.example.com:8000",
        "pasarguard, pasarguard, https://panel.example.com:8000",
        "remnawave, remnawave, https://panel.example.com",
        "3x-ui, 3x-ui-v3, http://vpn.example.com:2096"
    })
    void oldLinesAndLinksWorkAfterAnImport(String panel, String sample, String origin) throws IOException {
        Hosts hosts = CLUSTER.get();
        hosts.covey("import %s %s --read /var/lib".formatted(panel, SAMPLES.resolve(sample)));
        hosts.covey("panel update %s --cert /root/fullchain.pem --key /root/key.pem".formatted(panel));
        useOldLinesAndLink(hosts, sample, origin);
    }

    @Test
    void oldLinesAndLinksWorkAfterAnUploadInTheConsole() throws IOException {
        Hosts hosts = CLUSTER.get();
        var variables = Map.of(
                "COVEY_URL",
                "https://10.77.0.1:9443",
                "COVEY_PASSWORD",
                hosts.server().run("cat /var/lib/covey/admin-password").strip(),
                "COVEY_SAMPLE",
                SAMPLES.resolve("marzban-mysql").toString(),
                "COVEY_CERTIFICATE",
                hosts.server().run("cat /root/fullchain.pem"),
                "COVEY_KEY",
                hosts.server().run("cat /root/key.pem"));
        assertThat(new BrowserStory("import.spec.ts").run(hosts.machines(), variables))
                .as("exit code of Playwright")
                .isZero();
        assertThat(hosts.server().path("/var/lib/covey/run/import")).doesNotExist();
        assertThat(hosts.covey("events")).contains("admin:admin has started to import");
        useOldLinesAndLink(hosts, "marzban-mysql", "https://panel.example.com:8000");
    }

    @Test
    void theGuideTakesAMachineOverAndGivesItBack(@TempDir Path directory) throws IOException, SQLException {
        Hosts hosts = CLUSTER.get();
        Path last = Files.copy(SAMPLES.resolve("3x-ui-v2/x-ui.db"), directory.resolve("last"));
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + last);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("UPDATE client_traffics SET down = 12345 WHERE email = 'x'");
        }
        hosts.server().run("cp -r %s /etc/x-ui && x-ui start".formatted(SAMPLES.resolve("3x-ui-v2")));
        Files.copy(last, hosts.server().path("/etc/x-ui/last"));
        List<String> carla = lines(userWithAllInbounds("3x-ui-v2"))
                .map(link -> link.path("link").asString())
                .toList();
        try (var client = new ShareLinkClient(hosts.phone(), carla)) {
            follow(hosts, "prepare");
            client.awaitWorking(carla);
            long began = System.nanoTime();
            follow(hosts, "takeover");
            client.awaitWorking(carla);
            System.out.printf("without service in the takeover: %d ms%n", (System.nanoTime() - began) / 1_000_000);
        }
        assertThat(hosts.used("x")).isEqualTo(12345);
        useOldLinesAndLink(hosts, "3x-ui-v2", "http://vpn.example.com:2096");

        follow(hosts, "way back");
        try (var client = new ShareLinkClient(hosts.phone(), carla)) {
            client.awaitWorking(carla);
            assertThat(hosts.server().run("ss -Htln sport = :2096")).isBlank();
            hosts.server().run("x-ui stop");
            assertThat(client.working(carla)).as("Covey no longer serves them").isEmpty();
        }
    }

    private static void follow(Hosts hosts, String step) {
        List<FencedCodeBlock> blocks = FencedCodeBlock.of(GUIDE).stream()
                .filter(block -> block.marks().containsValue("PanelMoveTest runs it: " + step))
                .toList();
        assertThat(blocks).isNotEmpty();
        blocks.forEach(block -> hosts.server().run(BOUND, "set -e\n" + String.join("\n", block.body())));
    }

    private static void useOldLinesAndLink(Hosts hosts, String sample, String origin) throws IOException {
        List<String> accepted = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (JsonNode user : users(sample).toList()) {
            boolean active = user.path("state").asString("").matches("(?i)active|on_hold");
            lines(user)
                    .forEach(link -> (link.path("connects").asBoolean(active) ? accepted : refused)
                            .add(link.path("link").asString()));
        }
        JsonNode carla = userWithAllInbounds(sample);
        String name = carla.at("/clients/0/email").asString(carla.path("name").asString());
        long before = hosts.used(name);
        try (var client = new ShareLinkClient(
                hosts.phone(),
                Stream.concat(accepted.stream(), refused.stream()).toList())) {
            client.awaitWorking(accepted);
            assertThat(client.working(refused)).isEmpty();
        }
        VpnTestCluster.until(
                "the downloads are counted",
                () -> hosts.used(name) - before >= lines(carla).count() * ShareLinkClient.BYTES);

        String fetch = "curl -fsS -m 20 --cacert /root/ca.pem " + origin
                + carla.at("/subscriptions/0/path").asString();
        Supplier<List<String>> fresh =
                () -> ShareLinkClient.base64(hosts.phone().run(fetch)).lines().toList();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(fresh.get()).hasSize((int) lines(carla).count()));
        List<String> fetched = fresh.get();
        try (var client = new ShareLinkClient(hosts.phone(), fetched)) {
            client.awaitWorking(fetched);
        }
        System.out.printf(
                "%s: %d old lines work, %d stay refused, %d from an imported subscription URL work%n",
                sample, accepted.size(), refused.size(), fetched.size());
    }

    /** Leaves out the lines that are only messages. */
    static Stream<JsonNode> lines(JsonNode user) {
        return user.path("links")
                .valueStream()
                .filter(link -> link.path("address").asString().matches("(vpn|fi|cdn)\\..*"));
    }

    static JsonNode userWithAllInbounds(String sample) throws IOException {
        return users(sample)
                .filter(user -> user.path("name").asString().startsWith("carla"))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<JsonNode> users(String sample) throws IOException {
        return Json.readTree(Files.readAllBytes(SAMPLES.resolve(sample + "/expected.json")))
                .path("users")
                .valueStream();
    }
}
