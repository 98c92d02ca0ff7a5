package dev.covey.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.vpn.addresses.FetchAddress;
import dev.covey.master.vpn.addresses.LastFetch;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.vpn.ImportReport;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the users of a Marzban with two locations see after the import, and what can break their cached lines. */
final class ImportedLocationsTest {
    private static final String REALITY = "VLESS TCP REALITY";

    private final ImportTarget cluster;
    private final Path file;

    ImportedLocationsTest(@TempDir Path directory) throws IOException, SQLException {
        cluster = new ImportTarget(directory);
        file = PanelSample.MARZBAN.copyTo(directory);
        PanelSample.change(file, """
                UPDATE hosts SET remark = 'USA, east', address = 'us.example.com' WHERE id = 2;
                UPDATE hosts SET remark = 'Germany {DATA_LEFT}', address = 'de.example.com' WHERE id = 3;
                DELETE FROM hosts WHERE id > 3
                """);
        for (int n = 1; n <= 3; n++) {
            new ResourceSeeder(cluster.fixture.store).node("w" + n, NodeRole.WORKER);
            cluster.api.patch(ImportClient.path("nodes", "w" + n), Map.of("publicAddress", "192.0.2." + n));
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "w1, '', us.example.com, de.example.com",
        "w1 w2, '', us.example.com, de.example.com",
        "w3 w2 w1, '', us.example.com, de.example.com",
        "w1=de.example.com w2, '', us.example.com, de.example.com",
        "w1 w2, 192.0.2.2, us.example.com, de.example.com"
    })
    void usersKeepTheirLocationsWithTheirNamesAndOrder(String nodes, String usInDns, String us, String de) {
        cluster.dns.put("us.example.com", List.of(usInDns));
        run(nodes.split(" "));
        assertThat(cluster.lines("ben_50"))
                .extracting(line -> line.get("ps") + " " + line.get("add") + " " + line.get("fp"))
                .containsExactly("USA, east " + us + " chrome", "Germany 53.7 GB " + de + " firefox");
        var rows = cluster.state();
        run();
        assertThat(cluster.state()).as("after another import").isEqualTo(rows);
    }

    @ParameterizedTest
    @CsvSource({"'', us.example.com", "192.0.2.1, us.example.com 192.0.2.2"})
    void onlyALocationThatHidesNothingIsSpreadOverTheWorkers(String inDns, String addresses) throws SQLException {
        PanelSample.change(file, "DELETE FROM hosts WHERE id != 2");
        cluster.dns.put("us.example.com", List.of(inDns));

        run("w1", "w2");

        List<String> handedOut = cluster.api
                .get(ImportClient.SELF + "/inbounds")
                .json()
                .path("items")
                .valueStream()
                .filter(inbound -> inbound.path("listed").asBoolean())
                .map(inbound -> inbound.at("/advertise/0")
                        .asString(inbound.path("nodeName").asString().replace("w", "192.0.2.")))
                .toList();
        assertThat(handedOut).containsExactlyInAnyOrder(addresses.split(" "));
    }

    @Test
    void aSiteOnAUnixSocketGetsAPortAndTheSupportUrlIsKept() throws IOException {
        Path config = file.resolveSibling("xray_config.json");
        Files.writeString(
                config,
                Files.readString(config)
                        .replaceAll("(\"(dest|target)\": *)\"[a-z.]+:443\"", "$1\"/dev/shm/nginx.sock\""));
        Files.writeString(file.resolveSibling(".env"), "SUB_SUPPORT_URL=https://t.me/help\n");

        assertThat(run("w1").inbounds().toString()).contains("/dev/shm/nginx.sock", "127.0.0.1:9443");
        assertThat(cluster.api.get(ImportClient.SELF).json().path("supportUrl").asString())
                .isEqualTo("https://t.me/help");
    }

    @Test
    void aLocationThatIsAddedLaterReachesUsers() throws SQLException {
        run("w1", "w2");
        PanelSample.change(
                file,
                "INSERT INTO hosts (remark, address, inbound_tag) VALUES ('Japan', 'jp.example.com', '" + REALITY
                        + "')");
        run("w3");
        cluster.api.post(ImportClient.SELF + "/routes", Map.of("name", "new"));
        Map.of("Brazil", REALITY, "Chile", "new")
                .forEach((name, route) -> cluster.api.post(
                        ImportClient.SELF + "/inbounds",
                        Map.of("name", name, "node", "w3", "route", route, "masquerade", "a.example")));
        assertThat(cluster.lines("anna"))
                .extracting(line -> line.get("ps"))
                .containsExactly("USA, east", "Germany ∞", "Japan", "Brazil");
        assertThat(cluster.lines("carla_all"))
                .extracting(line -> line.get("ps"))
                .endsWith("Japan", "Brazil", "Chile");
    }

    @Test
    void aHostOfAnotherInboundDoesNotUndoEditsInCovey() throws SQLException {
        run("w1", "w2");
        cluster.api.patch(ImportClient.path("inbounds", REALITY + " (w2)"), Map.of("fingerprint", "edge"));
        PanelSample.change(
                file,
                "INSERT INTO hosts (id, remark, address, inbound_tag) VALUES (0, 'West', 'us.example.com', '" + REALITY
                        + "')");
        run();
        assertThat(cluster.lines("anna"))
                .extracting(line -> line.get("ps") + " " + line.get("fp"))
                .containsExactly("West chrome", "USA, east chrome", "Germany ∞ edge");
    }

    @Test
    void aFallbackOfNamedHostsTakesThePortThatTheOperatorStates() {
        run("w1");
        cluster.api.post(ImportClient.path("routes", REALITY) + ":add-fallback", Map.of("port", 7443));
        assertThat(cluster.lines("anna"))
                .extracting(line -> line.get("add") + ":" + line.get("port"))
                .contains("us.example.com:7443", "de.example.com:7443");
    }

    @Test
    void aChangeThatBreaksCachedLinesIsPlannedAndNeedsAConfirmation() {
        run("w1");
        new PanelSwitch(cluster.api, "old").set(true);
        cluster.api.post(ImportClient.SELF + "/routes", Map.of("name", "new"));
        String inbound = ImportClient.path("inbounds", REALITY);
        Map.<String, Object>of(
                        "route",
                        "new",
                        "port",
                        444,
                        "enabled",
                        false,
                        "serverNames",
                        List.of("example.org"),
                        "shortIds",
                        List.of("ff"),
                        "privateKey",
                        "A".repeat(43))
                .forEach((field, value) -> {
                    assertThat(cluster.api
                                    .patch(inbound + "?plan=true", Map.of(field, value))
                                    .json()
                                    .toString())
                            .contains("stop working");
                    assertThatThrownBy(() -> cluster.api.patch(inbound, Map.of(field, value)))
                            .hasMessageContaining("stop working");
                });
        for (String deleted :
                List.of(inbound, ImportClient.path("routes", REALITY), ImportClient.path("nodes", "w1"))) {
            assertThat(cluster.api.delete(deleted + "?plan=true").json().toString())
                    .contains("stop working");
        }
        cluster.api.patch(inbound, Map.of("fingerprint", "safari", "displayName", "Other"));
        cluster.api.patch(inbound + "?destroyData=true", Map.of("route", "new"));
        cluster.api.patch(inbound, Map.of("route", REALITY));
    }

    @Test
    void everySettingIsKeptOrNamed() throws IOException, SQLException {
        Files.writeString(file.resolveSibling("xray_config.json"), """
                {"inbounds": [{"tag": "VLESS TCP REALITY", "protocol": "vless", "port": 443, "streamSettings": {
                  "network": "xhttp", "security": "tls", "sockopt": {"tcpFastOpen": true},
                  "xhttpSettings": {"path": "/x", "mode": "packet-up", "extra": {
                    "xPaddingBytes": "2000-3000", "seqPlacement": "query", "futureSetting": 1}}}}]}
                """);
        PanelSample.change(file, """
                UPDATE hosts SET alpn = 'h2', mux_enable = 1, fragment_setting = '10-100,10-20,tlshello',
                  noise_setting = 'rand:10-20,100', random_user_agent = 1, allowinsecure = 1 WHERE id = 3
                """);
        assertThat(run("w1").inbounds().toString())
                .contains("tcpFastOpen", "futureSetting", "noise_setting", "random_user_agent", "allowinsecure");
        Map<String, String> line = cluster.lines("anna").getLast();
        assertThat(line)
                .containsAllEntriesOf(Map.of(
                        "fp", "firefox", "alpn", "h2", "mode", "packet-up", "fragment", "10-100,10-20,tlshello"));
        assertThat(line.getOrDefault("extra", "").replace("\"", ""))
                .isEqualTo("{seqPlacement:query,xPaddingBytes:2000-3000,xmux:{maxConcurrency:8}}");
    }

    private ImportReport run(String... nodes) {
        ImportReport report = cluster.run(
                PanelSample.MARZBAN,
                file,
                new ImportOptions("old", List.of(nodes), List.of(), List.of(), Optional.of(false), false));
        assertThat(report.hasRefusals()).as(report::toString).isFalse();
        return report;
    }

    @Test
    void endingAnImportedUrlThatUsersFetchNeedsAConfirmation() {
        run("w1");
        String panel = ImportClient.path("panels", "old");
        cluster.api.patch(panel, Map.of("enabled", true, "urls", List.of("https://old.example:8000/sub")));
        var resources = new Resources(cluster.fixture.store.view());
        var address = new FetchAddress("https://old.example:8000", true, ApiFixture.NODE);
        new ResourceSeeder(cluster.fixture.store)
                .commit(new TransactionBuilder(resources.view())
                        .put(
                                "sf/" + resources.find(VpnKinds.USER, "anna").id(),
                                new LastFetch(address, Instant.EPOCH)));

        for (var change :
                List.of(Map.of("urls", List.of("https://old.example:8001/sub")), Map.of("nodes", List.of("w2")))) {
            assertThatThrownBy(() -> cluster.api.patch(panel, change))
                    .hasMessageContaining("1 user has the subscription at");
        }
        assertThat(cluster.api.delete(panel + "?plan=true").json().toString())
                .contains("1 user has the subscription at");
        cluster.api.patch(panel, Map.of("enabled", false));
    }
}
