package dev.covey.e2e.acceptance.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.UpgradeLab;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The previous release imports a panel, and goes to this build, back and forward again while an imported user is
 * connected.
 */
@Tag("acceptance")
@Tag("long")
final class ImportedUpgradeTest {
    private static final String CORE = "pgrep -f '[/]core/config.json'";

    @Test
    void anUpgradeCutsNoImportedUser(@TempDir Path folder) throws IOException {
        JsonNode user = PanelMoveTest.userWithAllInbounds("marzban");
        TestMachines.play(machines -> assertThatCode(() -> upgrade(machines, new UpgradeLab(machines, folder), user))
                .doesNotThrowAnyException());
    }

    private static void upgrade(TestMachines machines, UpgradeLab lab, JsonNode user) throws IOException {
        PanelMoveTest.Hosts hosts = PanelMoveTest.network(machines);
        LabHost server = hosts.server();
        // The supervisor recognises the core of a real package by this file, and replaces that core.
        lab.install(server, lab.releasePrevious("touch bin/covey-bundle"));
        lab.release(UpgradeLab.NEXT, "");
        lab.offerReleases(server);
        // On port 443, the imported URLs pass the Reality listener.
        String importPanel = "covey import marzban %s --read /var/lib --url https://panel.example.com/sub"
                .formatted(PanelMoveTest.SAMPLES.resolve("marzban"));
        lab.run(server, "covey create vpn --service --public-address vpn.example.com && " + importPanel);
        lab.run(server, "covey panel update marzban --cert /root/fullchain.pem --key /root/key.pem");
        String fetch = "curl -fsS -m 20 --cacert /root/ca.pem https://panel.example.com"
                + user.at("/subscriptions/0/path").asString();
        Supplier<String> fresh = () -> ShareLinkClient.base64(hosts.phone().run(fetch));
        List<String> cached = PanelMoveTest.lines(user)
                .map(line -> line.path("link").asString())
                .toList();
        try (var client = new ShareLinkClient(hosts.phone(), cached)) {
            client.awaitWorking(cached);
            // The certificate takes a moment to reach the listener.
            String before = Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(fresh::get, lines -> lines.lines().count() >= cached.size());
            String core = server.run(CORE);
            List<RunningProcess> downloads = client.startEndlessDownloads();
            VpnTestCluster.until(
                    "all downloads run",
                    () -> downloads.stream().allMatch(each -> each.output().contains(" 200")));

            lab.run(server, "covey upgrade --from /srv/covey-" + UpgradeLab.NEXT);

            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(fresh.get()).isEqualTo(before));
            lab.run(server, "covey upgrade --back");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(fresh.get()).isEqualTo(before));
            lab.run(server, "covey upgrade --from /srv/covey-" + UpgradeLab.NEXT);
            lab.run(server, "covey upgrade finalize --yes && " + importPanel);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(fresh.get()).contains("Frankfurt", "fp=firefox"));
            client.awaitWorking(cached);
            assertThat(downloads)
                    .allSatisfy(
                            each -> assertThat(each.alive()).as(each::output).isTrue());
            assertThat(server.run(CORE)).isEqualTo(core);
            System.out.printf("%d downloads through imported lines outlived the upgrade%n", downloads.size());
        }
    }
}
