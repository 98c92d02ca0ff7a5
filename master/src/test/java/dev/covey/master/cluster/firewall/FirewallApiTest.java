package dev.covey.master.cluster.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.wire.v1.NodeReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

final class FirewallApiTest {
    private static final String FIREWALL = "/v1/clusters/self/firewall";
    private static final String ON = "[OPTIONS]\nenable: 1\n";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aPlanShowsWhoGainsAndLosesAccessAndWritesNothing() {
        enforce(ON + "[IPSET management]\n192.0.2.1\n[RULES]\nIN ACCEPT -p tcp -dport 80:90");
        long revision = fixture.store.view().revision();

        JsonNode plan = root.post(
                        FIREWALL + ":plan",
                        body(ON
                                + "[IPSET management]\n"
                                + "192.0.2.2\n"
                                + "[RULES]\n"
                                + "IN REJECT -p tcp -dport 85 -source ::/0\n"
                                + "IN ACCEPT -p tcp -dport 80:88"))
                .json();

        assertThat(plan.path("access")
                        .valueStream()
                        .filter(row -> row.path("changed").asBoolean())
                        .map(row -> row.path("ports").asString()
                                + " "
                                + row.path("after").asString()))
                .containsExactly(
                        "tcp/22 open from +management (192.0.2.2); else closed",
                        "tcp/85 rejected from ::/0; else open",
                        "tcp/89:90 closed",
                        "tcp/8443 open from +nodes; open from +management (192.0.2.2); else" + " closed");
        assertThat(fixture.store.view().revision()).isEqualTo(revision);
    }

    @Test
    void onlyTheOnePendingChangeCanBeConfirmedAndOnlyInTime() {
        root.put(FIREWALL, body(ON));
        assertThat(verdict("192.0.2.1", 80)).isEqualTo("DROP");
        assertThat(root.put(FIREWALL, body(ON)).code()).isEqualTo("change_pending");
        assertThat(root.post(FIREWALL + ":confirm", "{\"version\":\"other\"}").code())
                .isEqualTo("firewall_changed");

        fixture.time.advance(Duration.ofSeconds(60));

        assertThat(root.post(FIREWALL + ":confirm", "{\"force\":true}").code()).isEqualTo("nothing_pending");
        assertThat(verdict("192.0.2.1", 80)).isEqualTo("ACCEPT");
    }

    @Test
    void aNodeThatFailedToLoadTheRulesBlocksTheConfirmation() {
        new ResourceSeeder(fixture.store)
                .status(
                        CoreKinds.NODE,
                        ApiFixture.NODE,
                        new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "", List.of()));
        fixture.worker.says =
                _ -> List.of(NodeReply.newBuilder().setFailure("The worker runs an older version of Covey."));
        root.put(FIREWALL, body(ON));
        var ssh = Map.of("client", "192.0.2.1", "server", "203.0.113.7", "port", 22, "ageMillis", 0);

        assertThat(root.post(FIREWALL + ":confirm", Json.text(Map.of("ssh", ssh)))
                        .code())
                .isEqualTo("trial_not_running");
        assertThat(root.get(FIREWALL + "/nodes").text()).contains("failed", "older version");
    }

    @Test
    void accessThatDependsOnAnInboundCountsAsALockout() {
        String inbound = Json.text(Map.of("name", "in", "node", ApiFixture.NODE, "masquerade", "example.org"));
        assertThat(root.post("/v1/clusters/self/inbounds", inbound).code()).isEmpty();
        var session = Map.of("client", "192.0.2.1", "server", "203.0.113.7", "port", 8443, "ageMillis", 0);
        UnaryOperator<String> plan =
                text -> root.post(FIREWALL + ":plan", Json.text(Map.of("text", text, "ssh", session)))
                        .text();

        assertThat(plan.apply(ON)).contains("deleting the last VPN inbound", "leave SSH open");
        assertThat(plan.apply(ON + "policy_in: ACCEPT")).doesNotContain("locked out");
        assertThat(plan.apply(ON + "[IPSET management]\n192.0.2.1")).doesNotContain("locked out", "leave SSH open");
    }

    @Test
    void aCallerInATunnelIsWarnedOfALockout() {
        String token = root.post("/v1/tokens", "{\"name\":\"t\",\"role\":\"admin\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient tunnelled = root.with("Authorization", "Bearer " + token);

        assertThat(tunnelled.put(FIREWALL, body(ON)).text()).contains("firewall_unsafe", "you arrive from 127.0.0.1");
        assertThat(tunnelled
                        .post(FIREWALL + ":plan", body(ON + "policy_in: ACCEPT"))
                        .text())
                .doesNotContain("locked out");
    }

    @Test
    void anEditOfAnOutdatedVersionIsRefused() {
        enforce(ON);
        assertThat(root.put(FIREWALL, Json.text(Map.of("text", ON, "baseVersion", "initial")))
                        .code())
                .isEqualTo("firewall_changed");
    }

    @Test
    void aMistakeCannotDisableTheFirewall() {
        enforce(ON);
        assertThat(root.put(FIREWALL, body("")).status()).isEqualTo(400);
        assertThat(root.put(FIREWALL, body("[RULES]\nIN SSH(ACCEPT)")).text()).contains("enable");
        assertThat(verdict("192.0.2.1", 80)).isEqualTo("DROP");
    }

    @Test
    void rulesFollowARenamedNodeAndUnknownNamesAreRefused() {
        assertThat(root.put(FIREWALL, body(ON + "[NODE typo]")).text()).contains("'node:typo' does not exist");
        enforce(ON + "[NODE master-1]\nIN HTTP(ACCEPT)");
        root.patch("/v1/clusters/self/nodes/m1", "{\"name\":\"berlin\"}");

        assertThat(verdict("192.0.2.1", 80)).isEqualTo("ACCEPT");
        assertThat(root.get(FIREWALL).text()).contains("renamed to 'berlin'");
    }

    @Test
    void aJoinStringOpensTheApiToItsNetworkUntilItExpires() {
        enforce(ON);
        root.post("/v1/clusters/self/join-strings", "{\"cidr\":\"192.0.2.0/24\"}");
        assertThat(verdict("192.0.2.1", 8443)).isEqualTo("ACCEPT");
        assertThat(verdict("198.51.100.1", 8443)).isEqualTo("DROP");

        fixture.time.advance(Duration.ofHours(2));

        assertThat(verdict("192.0.2.1", 8443)).isEqualTo("DROP");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "from=1.2.3.4&to=m1",
                "from=1.2.3.4&to=m1:99999",
                "from=::1&to=m1:22",
                "from=x&to=m1:22",
                "to=m1:22",
                "from=1.2.3.4&to=instance::22",
                "from=1.2.3.4&to=m1:22&protocol=x"
            })
    void anInvalidVerdictQueryIsRefused(String query) {
        assertThat(root.get(FIREWALL + "/verdict?" + query).status()).isEqualTo(400);
    }

    private void enforce(String text) {
        assertThat(root.put(FIREWALL, body(text)).code()).isEmpty();
        assertThat(root.post(FIREWALL + ":confirm", "{\"force\":true}").code()).isEmpty();
    }

    private String verdict(String from, int port) {
        return root.get(FIREWALL + "/verdict?from=%s&to=m1:%d".formatted(from, port))
                .json()
                .path("action")
                .asString();
    }

    private static String body(String text) {
        return Json.text(Map.of("text", text));
    }
}
