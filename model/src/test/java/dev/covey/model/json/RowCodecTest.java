package dev.covey.model.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import dev.covey.model.ResourceMeta;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RowCodecTest {

    private static final Instant AT = Instant.parse("2030-01-01T00:00:00Z");
    private static final ResourceMeta META = ResourceMeta.first("a-1", "Anna", AT);

    private static NodeSpec node() {
        return new NodeSpec(
                Set.of(NodeRole.MASTER, NodeRole.WORKER),
                "z1",
                List.of(new NodeLink(0, "10.0.0.1", 0)),
                "vpn.example.org",
                NodePorts.at(NodePorts.DEFAULT_BASE),
                "ab".repeat(32),
                NodeSpec.Availability.ACTIVE,
                1000);
    }

    private static UserSpec user(Optional<Instant> expiry) {
        SealedSecret sealed = new SealedSecret("box");
        return new UserSpec(1, new UserSettings(true, 5, expiry, List.of(), ""), 0, sealed, sealed, "00");
    }

    @Test
    void aRowReadsBackAsWhatWasWritten() {
        NodeStatus status = new NodeStatus(NodeStatus.State.READY, AT, "reports", "0.1", List.of("clock"));
        byte[] spec = RowCodec.spec(META, node(), Optional.empty());
        var read = RowCodec.read(CoreKinds.NODE, spec, 7, _ -> {});
        assertThat(read.meta()).isEqualTo(META);
        assertThat(read.spec()).isEqualTo(node());
        assertThat(StoredJson.read(StoredJson.bytes(status), NodeStatus.class)).isEqualTo(status);
        assertThat(read.revision()).isEqualTo(7);
    }

    @Test
    void enumValuesAreCamelCaseAndStatesAreCapitalized() {
        String spec = new String(RowCodec.spec(META, node(), Optional.empty()), StandardCharsets.UTF_8);
        assertThat(spec).contains("\"availability\":\"active\"").contains("\"createdAt\":\"2030-");
        NodeStatus status = new NodeStatus(NodeStatus.State.READY, AT, "", "", List.of());
        assertThat(new String(StoredJson.bytes(status), StandardCharsets.UTF_8)).contains("\"state\":\"Ready\"");
    }

    @Test
    void anAbsentExpiryStaysAbsent() {
        byte[] row = RowCodec.spec(META, user(Optional.empty()), Optional.empty());
        assertThat(RowCodec.read(VpnKinds.USER, row, 1, _ -> {}).spec()).isEqualTo(user(Optional.empty()));
        byte[] dated = RowCodec.spec(META, user(Optional.of(AT)), Optional.empty());
        assertThat(RowCodec.read(VpnKinds.USER, dated, 1, _ -> {}).spec()).isEqualTo(user(Optional.of(AT)));
    }

    @Test
    void fieldsOfANewerVersionSurviveARewriteByThisOne() {
        byte[] newer = Json.utf8("{\"meta\":{\"id\":\"a-1\",\"name\":\"r\",\"generation\":1,\"createdAt\":"
                + "\"2030-01-01T00:00:00Z\",\"labels\":{},\"colour\":\"red\"},"
                + "\"spec\":{\"algorithm\":\"roundRobin\",\"weight\":7},"
                + "\"owner\":{\"team\":\"x\"}}");
        byte[] rewritten = RowCodec.spec(META, new RouteSpec(RouteSpec.Algorithm.LEAST_LOADED), Optional.of(newer));
        var tree = Json.readTree(rewritten);
        assertThat(tree.at("/meta/colour").asString()).isEqualTo("red");
        assertThat(tree.at("/meta/name").asString()).isEqualTo("Anna");
        assertThat(tree.at("/spec/weight").asInt()).isEqualTo(7);
        assertThat(tree.at("/spec/algorithm").asString()).isEqualTo("leastLoaded");
        assertThat(tree.at("/owner/team").asString()).isEqualTo("x");
    }

    @Test
    void invalidJsonIsRefusedWithoutBeingQuoted() {
        for (String bad : List.of("", "{", "[]", "{\"algorithm\":\"topsecret\"}", "{\"x\":\"topsecret\"}")) {
            assertThatThrownBy(() -> Json.readStrict(Json.utf8(bad), RouteSpec.class))
                    .isInstanceOf(ProblemException.class)
                    .hasMessageNotContaining("topsecret");
        }
    }

    @Test
    void deepNestingIsRefused() {
        String deep = "[".repeat(5000);
        assertThatThrownBy(() -> Json.readObject(Json.utf8(deep))).isInstanceOf(ProblemException.class);
    }
}
