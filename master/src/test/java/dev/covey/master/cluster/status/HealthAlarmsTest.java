package dev.covey.master.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.control.EngineFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is announced about findings, whichever rule has made them. */
final class HealthAlarmsTest {
    private static final ConditionType LOST = ConditionType.of("lost", Impact.FAULT);
    private static final ConditionType DOWN = ConditionType.lasting("down", Impact.FAULT);

    private List<HealthFinding> findings = List.of();
    private final EngineFixture bench = new EngineFixture(new HealthController(
            List.of(new HealthRule(CoreKinds.NODE, _ -> findings.stream())), new ClusterMetrics()));

    @BeforeEach
    void aCluster() {
        bench.seed
                .cluster("c")
                .node("a", NodeRole.MASTER)
                .node("b", NodeRole.WORKER)
                .status(CoreKinds.NODE, "a", new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "", List.of()));
    }

    private HealthFinding on(ConditionType type, String node) {
        return type.on(bench.resources().require(CoreKinds.NODE, node), "It is %s.".formatted(type.code()));
    }

    private void during(int seconds, HealthFinding... found) {
        findings = List.of(found);
        bench.pass(Duration.ofSeconds(seconds));
    }

    private List<String> pages() {
        return bench.resources().list(CoreKinds.EVENT).stream()
                .map(Resource::spec)
                .filter(event -> event.filterSeverity() == EventSpec.Severity.ALARM)
                .map(EventSpec::reason)
                .toList();
    }

    private ClusterStatus.State state() {
        return bench.resources().needOwnCluster().status().orElseThrow().state();
    }

    @Test
    void aFaultIsOneAlarmAndOneEndAcrossChangesOfMaster() {
        during(30, on(DOWN, "b"));
        assertThat(state()).isEqualTo(ClusterStatus.State.DEGRADED);
        bench.newTerm();
        during(600, on(DOWN, "b").because("Another cause."));
        assertThat(pages()).containsExactly("down");

        during(6);
        assertThat(state()).isEqualTo(ClusterStatus.State.ACTIVE);
        bench.newTerm();
        during(20);
        assertThat(pages()).containsExactly("down", "down_cleared");
        assertThat(bench.store.view().list(StoredCondition.PREFIX)).isEmpty();
    }

    @Test
    void whatCoveyRepairsAtOnceIsNoAlarm() {
        during(12, on(DOWN, "b"));
        during(60);
        assertThat(pages()).isEmpty();
    }

    @Test
    void aFaultThatComesAndGoesDoesNotPageEachTime() {
        for (int round = 0; round < 12; round++) {
            during(20, on(LOST, "b"));
            during(40);
        }
        during(360);
        assertThat(pages()).containsExactly("lost", "lost_cleared", "lost", "lost_cleared", "lost", "lost_cleared");
    }

    @Test
    void plannedWorkIsAnAlarmOnlyIfItDoesNotEnd() {
        HealthFinding planned = on(DOWN, "b").withExpectation(HealthFinding.Expectation.INTERRUPTION);
        during(540, planned);
        assertThat(pages()).isEmpty();
        assertThat(StoredCondition.all(bench.resources())).singleElement().matches(HealthCondition::planned);

        during(120, planned);
        assertThat(pages()).containsExactly("down");
    }

    @Test
    void aConsequenceSharesTheAlarmOfItsCauseUnlessItOutlastsIt() {
        HealthFinding cause = on(LOST, "a");
        HealthFinding consequence = on(DOWN, "b").explainedBy(Stream.of(LOST.row(cause.subject())));
        during(90, cause, consequence);
        assertThat(pages()).containsExactly("lost");

        during(180, consequence);
        assertThat(pages()).containsExactlyInAnyOrder("lost", "lost_cleared", "down");
    }

    @Test
    void aRuleThatFailsDoesNotLeaveTheClusterGreen() {
        var broken = new EngineFixture(new HealthController(
                List.of(new HealthRule(CoreKinds.NODE, _ -> {
                    throw new IllegalStateException("a mistake in a rule");
                })),
                new ClusterMetrics()));
        broken.seed.cluster("c");
        broken.pass(Duration.ofSeconds(30));

        assertThat(StoredCondition.all(broken.resources()))
                .map(HealthCondition::type)
                .containsExactly("health_unknown");
    }
}
