package dev.covey.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LinkAddressesTest {

    private static final NodeLink LINK = NodeLink.parse(0, "203.0.113.7,local=10.0.0.7,ipv6=2001:db8::7,priority=5");

    @Test
    void aLinkPrintsTheOptionThatMadeIt() {
        assertThat(LINK.option()).isEqualTo("--link0 203.0.113.7,local=10.0.0.7,ipv6=2001:db8::7,priority=5");
    }

    @Test
    void aNodesRowKeepsAllAddresses() {
        NodeSpec node = node(LINK, "a");
        assertThat(Json.read(Json.bytes(node), NodeSpec.class)).isEqualTo(node);
    }

    @Test
    void aLinkStoredWithoutOtherAddressesHasNone() {
        byte[] stored = Json.utf8("{\"number\":0,\"address\":\"a\",\"priority\":0}");
        assertThat(Json.read(stored, NodeLink.class)).isEqualTo(new NodeLink(0, "a", 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,local=name",
                "a,local=",
                "a,ipv6=10.0.0.1",
                "a,priority=1,priority=2",
                "a,b=c",
                "a,",
                ",local=10.0.0.1"
            })
    void aMalformedLinkIsRefused(String text) {
        assertThatThrownBy(() -> NodeLink.parse(0, text)).isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.8, 10.0.0.7 203.0.113.7",
        "10.0.9.8, 203.0.113.7 10.0.0.7",
        "198.51.100.1, 203.0.113.7",
        "198.51.100.1 2001:db8:5::1, 203.0.113.7 2001:db8::7",
        "2001:db8:5::1, 2001:db8::7 203.0.113.7"
    })
    void aMachineTriesTheAddressesThatItMayReach(String own, String tried) {
        assertThat(String.join(" ", LINK.hostsFrom(List.of(own.split(" "))))).isEqualTo(tried);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    203.0.113.8,local=10.0.0.8 | a | 10.0.0.7
                    10.0.0.8                   | a | 10.0.0.7
                    203.0.113.8,local=10.0.0.8 | b | 203.0.113.7
                    203.0.113.8,local=10.0.9.8 | a | 203.0.113.7
                    203.0.113.7,local=10.0.9.8 | b | 10.0.0.7
                    198.51.100.1               | a | 203.0.113.7
                    2001:db8:5::1              | b | 2001:db8::7
                    """)
    void tunnelsAndBalancersUseThePrivateAddressOnlyInsideItsNetwork(String link, String zone, String used) {
        assertThat(node(LINK, "a").addressFrom(node(NodeLink.parse(0, link), zone)))
                .isEqualTo(used);
    }

    private static NodeSpec node(NodeLink link, String zone) {
        return new NodeSpec(
                Set.of(NodeRole.WORKER),
                zone,
                List.of(link),
                link.address(),
                NodePorts.at(NodePorts.DEFAULT_BASE),
                "0".repeat(64),
                NodeSpec.Availability.ACTIVE,
                1000);
    }
}
