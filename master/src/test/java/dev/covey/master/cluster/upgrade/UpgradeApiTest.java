package dev.covey.master.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.cluster.membership.join.VersionSkewPolicy;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.MigrationMarker;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Problem;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.DatabaseVersion;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.UpgradeReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plans, refusals and the feature level. {@code UpgradeTest} runs upgrades on real nodes. */
final class UpgradeApiTest {
    private static final String UPGRADE = UpgradeEndpoints.PATH;
    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final ResourceSeeder seed = new ResourceSeeder(fixture.store);
    private final UpgradeReport.Builder report =
            UpgradeReport.newBuilder().setVersion("0.3.0").setArchitecture("amd64");

    @BeforeEach
    void addNodes() {
        seed.node("a-worker", NodeRole.WORKER).node("standby", NodeRole.MASTER);
        fixture.quorum.standby("standby");
        List.of("m1", "a-worker", "standby").forEach(node -> runs(node, "0.3.0"));
        fixture.worker.says = _ -> List.of(NodeReply.newBuilder().setUpgrade(report));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private void runs(String node, String version) {
        seed.status(
                CoreKinds.NODE, node, new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", version, List.of()));
        seed.commit(new TransactionBuilder(fixture.store.view())
                .put(ObservedNode.row(node), Json.bytes(new ObservedNode(version, List.of(), Optional.empty()))));
    }

    private TestApiClient.Answer post(String verb, String json) {
        return root.post(UPGRADE + verb, json.replace('\'', '"'));
    }

    private List<String> steps(String json) {
        return post(":plan", json).json().findValuesAsString("name");
    }

    private void assertRefused(String json, String why) {
        var answer = post("", json);
        assertThat(answer.status()).isBetween(400, 423);
        assertThat(answer.text()).contains(why);
    }

    @Test
    void standbysGoFirstAndTheActiveMasterLast() {
        assertThat(steps("{'source':'0.4.0'}")).containsExactly("standby", "a-worker", "master-1");
        assertThat(steps("{'source':'0.4.0','nodes':['a-worker']}")).containsExactly("a-worker");
        runs("standby", "0.4.0");
        assertThat(steps("{'source':'0.4.0','skip':['a-worker']}")).containsExactly("master-1");
        assertThat(steps("{'back':true}")).containsExactly("standby");
    }

    @Test
    void unsafeUpgradesDoNotStart() {
        assertRefused("{}", "source is required");
        assertRefused("{'source':'0.4.0','skip':['nobody']}", "nobody");
        assertRefused("{'source':'0.5.0'}", "one minor version");
        assertRefused("{'source':'0.2.9','back':true}", "feature level 3");
        assertRefused("{'back':true}", "no_previous_version");
        report.setArchitecture("arm64");
        assertRefused("{'source':'0.4.0'}", "package for arm64");
        report.setVersion("0.3.5");
        assertRefused("{'source':'0.3.1'}", "(--back)");
        fixture.worker.says = _ -> List.of(NodeReply.newBuilder().setFailure("busy"));
        assertRefused("{'source':'0.4.0'}", "--skip");
    }

    @Test
    void oneUpgradeRunsAtATimeAndItsSourceIsRemembered() {
        assertThat(post("", "{'source':'0.4.0'}").status()).isEqualTo(202);
        assertThat(steps("{}")).hasSize(3);
        assertRefused("{}", "An upgrade or a reboot is running");
    }

    @Test
    void theLevelRisesOnceEveryNodeSupportsItAndOlderNodesStayOutAfterwards() {
        FeatureLevel lower = new FeatureLevel(2, new ReleaseVersion(0, 2, 0), "", "3.6");
        seed.commit(new TransactionBuilder(fixture.store.view())
                .put(FeatureLevel.ROW, lower)
                .put(MigrationMarker.ROW, new MigrationMarker(Instant.EPOCH)));
        StoreReader reader = new StoreReader(fixture.store, new ResourceCache(), Clock.system());
        runs("a-worker", "0.2.9");
        assertThat(post(":finalize", "{}").text()).contains("nodes_outdated", "a-worker");
        assertThat(VersionSkewPolicy.fault("0.2.9", reader.local())).isEmpty();
        assertThat(VersionSkewPolicy.fault("0.1.0", reader.local()).map(Problem::code))
                .contains("version_too_old");

        runs("a-worker", "0.3.0");
        assertRefused("{'source':'0.4.0'}", "covey upgrade finalize");
        assertThat(post(":finalize", "{}").status()).isEqualTo(204);
        assertThat(FeatureLevel.of(fixture.store.view())).isEqualTo(FeatureLevel.latest());
        assertThat(DatabaseVersion.of(fixture.store.view()))
                .contains(FeatureLevel.latest().etcdVersion());
        assertThat(VersionSkewPolicy.fault("0.2.9", reader.local()).map(Problem::code))
                .contains("version_too_old");
    }
}
