package dev.covey.master.vpn.exits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.vpn.ExitSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the API accepts as an exit, and which workers get it. {@code VpnServiceTest} sends traffic through exits. */
final class ExitsApiTest {
    private static final String EXITS = "/v1/clusters/self/exits";
    private static final String KEY = "S".repeat(42) + "A=";
    private static final String WIREGUARD =
            "'wireguard': 'PrivateKey = %1$s\\nAddress = 10.9.0.2/32\\nPublicKey = %1$s\\nEndpoint = a.example:2408'"
                    .formatted(KEY);

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final ResourceSeeder seed = new ResourceSeeder(fixture.store);

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aRefusalNamesTheFieldAndNoSecret() {
        Map.of(
                        "'whenDown': 'direct'",
                        "proxy",
                        "'proxy': 'socks5://anna:" + KEY + "@a.example:1'",
                        "proxy",
                        "'proxy': 'http://a.example:1', " + WIREGUARD,
                        "proxy",
                        "'proxy': 'http://a.example:1', 'password': '" + KEY + "'",
                        "username",
                        "'sourceAddress': '192.0.2.1'",
                        "nodes",
                        WIREGUARD,
                        "nodes",
                        WIREGUARD.replace("Endpoint", "PublicKey"),
                        "wireguard",
                        WIREGUARD.replace("a.example", "169.254.169.254"),
                        "wireguard")
                .forEach((fields, field) -> assertThat(create(fields).text())
                        .contains("\"field\":\"" + field + "\"")
                        .doesNotContain(KEY));
    }

    @Test
    void aSecretIsNeverShownAndNeverReachesAnotherTypeOfExit() {
        seed.node("a", NodeRole.WORKER);
        assertThat(create(WIREGUARD + ", 'nodes': ['a']").text())
                .contains("WireGuard a.example:2408")
                .doesNotContain(KEY);
        var sealed = spec().secret();
        root.patch(EXITS + "/e", "{\"whenDown\": \"direct\"}");
        assertThat(spec().secret()).isPresent().isEqualTo(sealed);
        root.patch(EXITS + "/e", "{\"proxy\": \"http://a.example:1\", \"username\": \"anna\"}");
        assertThat(spec().secret()).isEmpty();
    }

    @Test
    void onlyTheWorkersThatUseAnInboundAsTheirExitHaveACredentialForIt() {
        seed.route("r");
        List.of("a", "b", "c", "d")
                .forEach(node ->
                        seed.node(node, NodeRole.WORKER).inbound("in-" + node, node, node.equals("d") ? "" : "r"));
        seed.hops("in-b", "d");
        assertThat(create("'inbound': 'in-b'").text()).contains("cannot have hops");
        create("'inbound': 'in-c', 'routes': ['r']");
        assertThat(scope().listenersByNode(spec().settings()))
                .isEqualTo(Map.of("a", List.of("in-a"), "d", List.of("in-b-hop2")));
        assertThat(root.delete("/v1/clusters/self/inbounds/in-c").status()).isEqualTo(409);

        var target = scope().resources().require(VpnKinds.INBOUND, "in-c");
        assertThat(scope().peerCredentials(target)).hasSize(2).doesNotHaveDuplicates();
        seed.delete(CoreKinds.NODE, "d");
        assertThat(scope().peerCredentials(target)).containsExactly(scope().credential(target, "a"));
    }

    @Test
    void takingAnInboundOutOfTheRouteOfAnExitNeedsAConfirmation() {
        seed.route("r").node("a", NodeRole.WORKER).inbound("door", "a", "r");
        create("'proxy': 'socks5://a.example:1', 'routes': ['r']");

        assertThat(List.of(
                        root.delete("/v1/clusters/self/routes/r"),
                        root.patch("/v1/clusters/self/inbounds/door", "{\"route\": \"\"}")))
                .allSatisfy(answer -> assertThat(answer.text()).contains("destroys_data", "no longer uses exit 'e'"));
    }

    private ExitScope scope() {
        return new ExitScope(new Resources(fixture.store.view()), (_, secret) -> ResourceSeeder.open(secret));
    }

    private ExitSpec spec() {
        return scope().resources().find(VpnKinds.EXIT, "e").spec();
    }

    private TestApiClient.Answer create(String fields) {
        return root.post(EXITS, ("{'name': 'e', 'allTraffic': true, " + fields + "}").replace('\'', '"'));
    }
}
