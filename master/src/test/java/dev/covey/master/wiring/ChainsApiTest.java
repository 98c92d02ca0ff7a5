package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.runtime.resource.ResourceSeeder;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Hops and the settings against abuse, through the API. */
final class ChainsApiTest {

    private static final String SELF = "/v1/clusters/self";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void oneChain() {
        new ResourceSeeder(fixture.store)
                .node("b", NodeRole.WORKER)
                .node("c", NodeRole.WORKER)
                .node("m", NodeRole.MASTER);
        JsonNode chain =
                create("'name':'chain','node':'master-1','hops':['c','b']").json();
        assertThat(chain.path("hopNames")).as(chain.toString()).hasToString("[\"c\",\"b\"]");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void hopsTakeFreePortsAndKeepThem() {
        JsonNode first = patch("").json();
        int port = first.at("/hopPorts/1").asInt();
        assertThat(first.toString()).doesNotContain("privateKey", "sealed");
        assertThat(patch("'hops':['c','b']").json().path("revision")).isEqualTo(first.path("revision"));
        assertThat(create("'name':'second','node':'c','hops':['b']")
                        .json()
                        .at("/hopPorts/0")
                        .asInt())
                .isGreaterThan(port);
        assertThat(create("'name':'clash','node':'b','port':" + port).json().toString())
                .contains("a hop of inbound 'chain'");
        assertThat(patch("'hopPort':8443").code()).isEqualTo("port_taken");
        assertThat(patch("'hopPort':9000").json().path("hopPorts")).hasToString("[9000,9000]");
        assertThat(patch("'hops':[]").json().path("hopPorts")).isEmpty();
    }

    @Test
    void badSettingsAreRefusedByName() {
        for (String field : List.of(
                "'hops':['b','b']",
                "'hops':['master-1']",
                "'hops':['m']",
                "'hops':['1','2','3','4','5']",
                "'hopMasquerades':['a.example','a.example','a.example']",
                "'blockedPorts':['90-80']",
                "'blockedPorts':['65536']",
                "'blockedPorts':['1 } accept']",
                "'blockedDomains':['*.example.org']",
                "'blockedDomains':['1.2.3.4']",
                "'blockedDomains':['regexp:(']",
                "'idleTimeoutSeconds':0",
                "'idleTimeoutSeconds':601",
                "'connectionLogSeconds':604801")) {
            assertThat(patch(field).json().path("field").asString("")).as(field).isEqualTo(field.split("'")[1]);
        }
        assertThat(patch("'localPort':8080").json().path("field").asString()).isEqualTo("hopMasquerades");
    }

    @Test
    void removingAHopIsPreviewedAndTheChainCanBeRepaired() {
        assertThat(root.patch(SELF + "/nodes/b", "{\"purposes\":[\"instances\"]}")
                        .json()
                        .toString())
                .contains("'chain'");
        assertThat(root.delete(SELF + "/nodes/b?plan=true").json().toString())
                .contains("The chain of inbound 'chain' breaks at hop 3");
        root.delete(SELF + "/nodes/b");
        assertThat(patch("'allowSmtp':true").json().path("hopNames")).hasToString("[\"c\",\"(removed)\"]");
        assertThat(patch("'hops':['c']").json().path("hopNames")).hasToString("[\"c\"]");
    }

    @Test
    void aSearchNeedsAnAddressATimeInThePastAndALog() {
        String search = SELF + "/nodes/b/connections";
        assertThat(root.get(search).json().path("field").asString()).isEqualTo("to");
        for (String at : List.of("yesterday", "2999-01-01T00:00:00Z")) {
            assertThat(root.get(search + "?to=1.1.1.1&at=" + at)
                            .json()
                            .path("field")
                            .asString())
                    .isEqualTo("at");
        }
        assertThat(root.get(search + "?to=1.1.1.1").code()).isEqualTo("no_connection_log");
    }

    private TestApiClient.Answer create(String fields) {
        return root.post(SELF + "/inbounds", ("{'masquerade':'a.example'," + fields + "}").replace('\'', '"'));
    }

    private TestApiClient.Answer patch(String fields) {
        return root.patch(SELF + "/inbounds/chain", ("{" + fields + "}").replace('\'', '"'));
    }
}
