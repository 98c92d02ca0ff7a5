package dev.covey.importer;

import static dev.covey.importer.ImportClient.SELF;
import static dev.covey.importer.PanelSample.MARZBAN;
import static dev.covey.importer.PanelSample.XUI_2;
import static dev.covey.importer.PanelSample.XUI_3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ImportReport;
import dev.covey.model.vpn.ImportReport.ImportItem;
import dev.covey.model.vpn.ImportReport.ImportOutcome;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class PanelImportTest {
    private final Path directory;
    private final ImportTarget cluster;

    PanelImportTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        cluster = new ImportTarget(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aRepeatedImportBringsWhatIsNewAndKeepsWhatWasEdited() throws IOException, SQLException {
        Path file = MARZBAN.copyTo(directory);
        cluster.apply(MARZBAN, file);
        cluster.api.patch(SELF + "/users/ben_50", Map.of("name", "ben", "note", "edited"));
        cluster.api.patch(
                ImportClient.path("inbounds", "VMess Websocket") + "?destroyData=true",
                Map.of("name", "ws", "port", 8081));
        cluster.api.delete(SELF + "/users/abc");
        new PanelSwitch(cluster.api, "old").set(false);
        PanelSample.change(file, """
                UPDATE users SET used_traffic = 500, expire = NULL WHERE username = 'ben_50';
                DELETE FROM users WHERE username = 'anna';
                INSERT INTO users (username, status) VALUES ('late', 'active');
                UPDATE hosts SET address = 'new.example.com' WHERE address = 'fi.example.com'
                """);

        ImportReport report = cluster.apply(MARZBAN, file);

        assertThat(changes(report.users()))
                .containsExactlyInAnyOrder("UPDATED ben", "UPDATED anna", "NEW late", "SKIPPED abc");
        assertThat(changes(report.inbounds())).containsExactly("UPDATED VLESS TCP REALITY");
        JsonNode ben = cluster.get("users", "ben");
        assertThat(ben.path("usedBytes").asLong()).isEqualTo(500);
        assertThat(ben.path("note").asString()).isEqualTo("edited");
        assertThat(ben.hasNonNull("expiresAt")).isFalse();
        assertThat(cluster.get("inbounds", "ws").path("port").asInt()).isEqualTo(8081);
        assertThat(cluster.get("inbounds", "ws").path("enabled").asBoolean()).isFalse();
        assertThat(cluster.get("users", "anna").path("enabled").asBoolean()).isFalse();
        cluster.apply(MARZBAN, MARZBAN.database());
        assertThat(cluster.get("users", "anna").path("enabled").asBoolean()).isTrue();
    }

    @Test
    void aLaterImportTakesOverAndFinishesTheFirstOne() {
        var options = new ImportOptions(
                "old", List.of(), List.of(), List.of(cluster.linkOrigin + "/sub"), Optional.empty(), false);
        ImportClaim earlier = ImportClaim.of("old", Optional.empty());
        cluster.run(
                MARZBAN,
                MARZBAN.database(),
                new ImportOptions("old", List.of(), List.of(), options.urls(), Optional.of(false), false));
        cluster.api.patch(SELF + "/panels/old", Map.of("labels", Map.of(ImportClaim.LABEL, earlier.text())));
        ImportClient interrupted = new ImportClient(cluster.api, false).holding(earlier);
        interrupted.create(SELF + "/routes", Json.object().put("name", "before"));

        assertThat(cluster.run(MARZBAN, MARZBAN.database(), options).started()).isTrue();

        assertThat(cluster.get("panels", "old").path("labels").has(ImportClaim.LABEL))
                .isFalse();
        assertThatThrownBy(
                        () -> interrupted.create(SELF + "/routes", Json.object().put("name", "after")))
                .hasMessageContaining("takes over");
    }

    @RepeatedTest(5)
    void ofTwoImportsThatStartTogetherOneFinishes() throws InterruptedException {
        var options = new ImportOptions(
                "old", List.of(), List.of(), List.of(cluster.linkOrigin + "/sub"), Optional.empty(), false);
        int users = cluster.plan(MARZBAN, MARZBAN.database()).users().size();
        Callable<ImportReport> run = () -> cluster.run(MARZBAN, MARZBAN.database(), options);

        List<Future<ImportReport>> results;
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            results = threads.invokeAll(List.of(run, run));
        }

        assertThat(results)
                .anyMatch(result -> result.state() == Future.State.SUCCESS
                        && !result.resultNow().hasRefusals());
        assertThat(results)
                .filteredOn(result -> result.state() == Future.State.FAILED)
                .allSatisfy(result -> assertThat(result.exceptionNow()).hasMessageContaining("takes over"));
        assertThat(cluster.fixture.store.view().ids(VpnKinds.USER)).hasSize(users);
        assertThat(cluster.get("panels", "old").path("enabled").asBoolean()).isTrue();
    }

    @Test
    void aDatabaseCannotMakeTheImportReadAKeyOfTheMachine(@TempDir Path pki) throws IOException, SQLException {
        Path key = Files.writeString(pki.resolve("node.key"), PlaceholderCertificate.pem(PanelSample.RECORDED));
        Path file = PanelSample.XUI_3.copyTo(directory);
        PanelSample.change(
                file, "UPDATE settings SET value = '%s' WHERE key IN ('subCertFile', 'subKeyFile')".formatted(key));

        ImportReport report = cluster.apply(PanelSample.XUI_3, file);

        assertThat(report.files()).containsExactly(file.toRealPath().toString());
        assertThat(report.notes().toString()).contains(key + ", which was not read");
        assertThat(new Resources(cluster.fixture.store.view())
                        .find(VpnKinds.PANEL, "old")
                        .spec()
                        .certificate())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "169.254.169.254:80, not on the internet",
        "10.0.0.5:443, not on the internet",
        "127.0.0.1:9443, Covey's HTTPS port",
        "9443, Covey's HTTPS port"
    })
    void anInboundThatPassesStrangersOnToAnInternalAddressIsNotImported(String target, String reason)
            throws IOException, SQLException {
        Path file = PanelSample.XUI_3.copyTo(directory);
        PanelSample.change(
                file,
                "UPDATE inbounds SET stream_settings = replace(stream_settings, 'www.example.org:443', '%s')"
                        .formatted(target));

        ImportReport report = cluster.apply(PanelSample.XUI_3, file);

        assertThat(report.inbounds().toString()).contains(reason);
        assertThat(cluster.api.get(SELF + "/inbounds").json().findValuesAsString("security"))
                .doesNotContain("reality");
    }

    @Test
    void whatTheClusterAlreadyHasIsLeftAlone() {
        cluster.api.post(SELF + "/users", Map.of("name", "anna"));
        cluster.api.post("/v1/admins", Map.of("name", "reseller1", "role", "admin"));
        cluster.api.post(
                SELF + "/inbounds", Map.of("name", "own", "node", "m1", "port", 8080, "masquerade", "a.example"));

        ImportReport report = cluster.apply(MARZBAN, MARZBAN.database());

        assertThat(changes(report.inbounds())).contains("REFUSED VMess Websocket");
        assertThat(changes(report.users())).contains("NEW anna (old)", "NEW Anna");
        assertThat(cluster.get("users", "sold_one").hasNonNull("owner")).isFalse();
        cluster.api.delete(SELF + "/inbounds/own");
        assertThat(changes(cluster.apply(MARZBAN, MARZBAN.database()).inbounds()))
                .containsExactly("NEW VMess Websocket");
    }

    @Test
    void theSwitchCoversFallbacksAndNamesWhatElseHoldsAPort() {
        cluster.apply(MARZBAN, MARZBAN.database());
        cluster.api.post(ImportClient.path("routes", "VLESS TCP REALITY") + ":add-fallback", Map.of());
        String added = "VLESS TCP REALITY (grpc)";
        var panel = new PanelSwitch(cluster.api, "old");

        panel.release();
        assertThat(cluster.get("inbounds", added).path("enabled").asBoolean()).isFalse();
        panel.set(true);
        assertThat(cluster.get("inbounds", added).path("enabled").asBoolean()).isTrue();

        cluster.api.patch(ImportClient.path("inbounds", added), Map.of("name", "own", "fallback", false));
        assertThatThrownBy(panel::release).hasMessageContaining("its ports: 'own' (port 443 on master-1).");
        assertThat(panel.inbounds())
                .isNotEmpty()
                .noneMatch(inbound -> inbound.path("enabled").asBoolean());
    }

    @Test
    void aDeletedInboundStaysDeletedUntilItIsNamed() {
        cluster.apply(MARZBAN, MARZBAN.database());
        cluster.api.delete(ImportClient.path("inbounds", "VMess Websocket"));
        var rows = cluster.state();
        assertThat(changes(cluster.apply(MARZBAN, MARZBAN.database()).inbounds()))
                .containsExactly("SKIPPED VMess Websocket");
        assertThat(cluster.state()).isEqualTo(rows);
        var named = new ImportOptions("old", List.of(), List.of("VMess Websocket"), List.of(), Optional.empty(), false);
        assertThat(changes(cluster.run(MARZBAN, MARZBAN.database(), named).inbounds()))
                .containsExactly("NEW VMess Websocket");
    }

    @Test
    void thePlanNamesUsersWhoAreLeftWithoutAnInbound() throws IOException, SQLException {
        Path file = XUI_2.copyTo(directory);
        assertThat(stranded(cluster.plan(XUI_2, file))).doesNotContain("emil_xhttp");
        cluster.api.post(
                SELF + "/inbounds", Map.of("name", "own", "node", "m1", "port", 7000, "protocol", "shadowsocks"));
        for (String obstacle : List.of("port = 7000", "port = 0")) {
            PanelSample.change(file, "UPDATE inbounds SET " + obstacle + " WHERE settings LIKE '%emil_xhttp%'");
            assertThat(stranded(cluster.plan(XUI_2, file)))
                    .as(obstacle)
                    .contains("emil_xhttp")
                    .noneMatch(name -> name.startsWith("carla"));
        }
    }

    @Test
    void aSecondInstallationNeedsItsOwnName() {
        cluster.apply(XUI_2, XUI_2.database());
        new ResourceSeeder(cluster.fixture.store).node("w2", NodeRole.WORKER);
        assertThatThrownBy(() -> cluster.run(XUI_3, XUI_3.database(), options("old")))
                .hasMessageContaining("another installation");
        assertThatThrownBy(() -> cluster.run(XUI_3, XUI_3.database(), options("second")))
                .hasMessageContaining("node is required");
        assertThat(changes(cluster.run(XUI_3, XUI_3.database(), options("second", "w2"))
                        .users()))
                .contains("NEW anna (second)")
                .allMatch(change -> change.startsWith("NEW"));
    }

    @Test
    void aSecondWorkerGetsTheSameKeysAndItsOwnAddress() {
        cluster.apply(MARZBAN, MARZBAN.database());
        new ResourceSeeder(cluster.fixture.store).node("w2", NodeRole.WORKER);
        cluster.api.patch(SELF + "/nodes/w2", Map.of("publicAddress", "fi.example.com"));
        ImportReport report = cluster.run(MARZBAN, MARZBAN.database(), options("old", "w2"));
        assertThat(report.hasRefusals()).as(report::toString).isFalse();
        JsonNode first = cluster.get("inbounds", "VLESS TCP REALITY");
        JsonNode second = cluster.get("inbounds", "VLESS TCP REALITY (w2)");
        assertThat(List.of("publicKey", "shortIds", "route"))
                .allMatch(field -> first.required(field).equals(second.path(field)));
        assertThat(first.path("advertise")).hasToString("[\"vpn.example.com\"]");
        assertThat(second.path("advertise")).isEmpty();
    }

    @Test
    void oddUsersComeOverWithANote() throws IOException, SQLException {
        Path file = MARZBAN.copyTo(directory);
        PanelSample.change(file, """
                UPDATE users SET username = ' a' || char(27) || '[2J', note = hex(zeroblob(3000)) WHERE id = 1;
                UPDATE proxies SET settings = (SELECT settings FROM proxies WHERE id = 1) WHERE id = 2;
                UPDATE proxies SET settings = '{}' WHERE id = 3;
                UPDATE users SET used_traffic = 1.5, expire = 9999999999 WHERE id = 4;
                UPDATE users SET expire = 1798256445779 WHERE id = 5;
                UPDATE users SET on_hold_expire_duration = 99999999999 WHERE status = 'on_hold'
                """);
        ImportReport report = cluster.apply(MARZBAN, file);
        assertThat(report.totals().created()).isEqualTo(43);
        assertThat(String.join("\n", ImportReportText.lines(report)))
                .contains("a_[2J", "4,000 characters", "has the same secret", "is not valid for its inbound")
                .doesNotContain("\033");
    }

    @Test
    void fallbacksShareThePortAndUnknownTransportsAreNamed() throws IOException {
        Path file = MARZBAN.copyTo(directory);
        Files.writeString(directory.resolve("xray_config.json"), """
                {"inbounds": [ # as in Marzban's documentation
                  {"tag": "Trojan TCP TLS", "protocol": "trojan", "port": "443",
                   "settings": {"fallbacks": [{"path": "/vl", "dest": "@ws"}]}, "streamSettings": {"security": "tls"}},
                  {"tag": "VLESS WS TLS", "protocol": "vless", "listen": "@ws",
                   "streamSettings": {"network": "ws", "wsSettings": {"path": "vl?ed=2048"}}},
                  {"tag": "grpc", "protocol": "vless", "port": 2, "streamSettings": {"network": "grpc",
                   "security": "reality", "realitySettings": {"dest": 4000, "xver": 1, "serverNames": ["a.example"],
                   "shortIds": [""], "privateKey": "oObbo2FxafZJ9NrlKCZ5aXTLg3gdeJn_CUjRduNMZXE"}}},
                  {"tag": "kcp", "protocol": "vmess", "port": 3, "streamSettings": {"network": "kcp"}}]}
                """);
        ImportReport report = cluster.apply(MARZBAN, file);
        assertThat(changes(report.inbounds()))
                .as(report::toString)
                .containsExactly("NEW Trojan TCP TLS", "NEW VLESS WS TLS", "NEW grpc", "SKIPPED kcp");
        assertThat(cluster.get("inbounds", "VLESS WS TLS").toString())
                .contains("\"port\":443", "\"security\":\"tls\"", "\"path\":\"/vl\"");
        assertThat(cluster.get("inbounds", "grpc").toString()).contains("\"localPort\":4000", "\"path\":\"\"");
    }

    @Test
    void thePlanFlagsMergedClientsAndHasHysteria() {
        assertThat(ImportReportText.lines(cluster.plan(XUI_2, XUI_2.database())))
                .anyMatch(line -> line.contains("4 users: Several clients share a subId"));
        assertThat(changes(cluster.plan(XUI_3, XUI_3.database()).inbounds())).contains("NEW Hysteria2");
    }

    private static List<String> stranded(ImportReport report) {
        return report.users().stream()
                .filter(user -> user.notes().stream().anyMatch(note -> note.startsWith("None of the user's inbounds")))
                .map(ImportItem::name)
                .toList();
    }

    private static ImportOptions options(String name, String... nodes) {
        return new ImportOptions(name, List.of(nodes), List.of(), List.of(), Optional.of(false), false);
    }

    private static List<String> changes(List<ImportItem> items) {
        return items.stream()
                .filter(item -> item.outcome() != ImportOutcome.UNCHANGED)
                .map(item -> item.outcome() + " " + item.name())
                .toList();
    }
}
