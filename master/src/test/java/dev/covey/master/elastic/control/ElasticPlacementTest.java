package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.balancers.MemberPortPlanner;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.RolloutPolicy.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ElasticPlacementTest {

    private static final RolloutPolicy ROLLING = new RolloutPolicy(Mode.ROLLING, 1, 2, 0);
    private static final RolloutPolicy IN_PLACE = new RolloutPolicy(Mode.ROLLING, 0, 2, 0, 1);

    private static Runnable serving(ElasticFixture web, int least, int mostInstances) {
        return () -> {
            assertThat(web.state().healthy()).isGreaterThanOrEqualTo(least);
            assertThat(web.instances()).hasSizeLessThanOrEqualTo(mostInstances);
        };
    }

    /** A cluster that is all on w1 at the moment when w2 returns. */
    private static ElasticFixture crowded(int size, RolloutPolicy rollout) {
        ElasticFixture web =
                new ElasticFixture(2).with(size, size, "one", rollout).pass(5);
        web.lose("w2");
        web.pass(20);
        assertThat(web.state().status().warnings().toString()).contains("All instances run on");
        web.restore("w2");
        return web;
    }

    private static void assertSpread(ElasticFixture web, List<String> zones, int seed) {
        Map<String, List<Integer>> counts = new HashMap<>();
        for (int i = 0; i < zones.size(); i++) {
            counts.computeIfAbsent(zones.get(i), _ -> new ArrayList<>())
                    .add(Collections.frequency(web.placement().values(), "w" + (i + 1)));
        }
        List<List<Integer>> levels = new ArrayList<>(counts.values());
        levels.add(counts.values().stream()
                .map(c -> c.stream().reduce(0, Integer::sum))
                .toList());
        assertThat(levels)
                .as("seed %d: %s", seed, counts)
                .allMatch(level -> Collections.max(level) - Collections.min(level) <= 1);
        assertThat(web.state().status().warnings()).as("seed %d", seed).isEmpty();
    }

    @Test
    void growingShrinkingAndUpdatingKeepTheSpreadWithoutRebalancing() {
        for (int seed = 0; seed < 8; seed++) {
            Random random = new Random(seed);
            List<String> zones =
                    random.ints(2 + seed % 5, 0, 3).mapToObj(z -> "z" + z).toList();
            RolloutPolicy rollout = new RolloutPolicy(Mode.ROLLING, seed % 3, 0, 0, seed % 3 == 1 ? 0 : 1);
            ElasticFixture web = new ElasticFixture(zones.size())
                    .zones(zones)
                    .with(2, 2, "one", rollout)
                    .withoutRebalancing()
                    .pass(3);
            assertSpread(web, zones, seed);
            web.resize(9);
            assertSpread(web.pass(3), zones, seed);
            web.resize(2 + random.nextInt(5));
            assertSpread(web.pass(3), zones, seed);
            web.change("two", rollout);
            assertSpread(web.pass(20), zones, seed);
            assertThat(web.running("one")).isZero();
        }
    }

    @Test
    void spreadingOutweighsFreeCapacity() {
        ElasticFixture web = new ElasticFixture(2).with(1, 1, "one", ROLLING).pass(3);
        web.lose("w1");
        for (int i = 0; i < 4; i++) {
            web.bench.seed.create("guest" + i, web.wanted().member());
        }
        web.pass(1).restore("w1");
        web.resize(2);
        assertThat(web.pass(3).placement().values()).containsExactlyInAnyOrder("w1", "w2");
    }

    @Test
    void aReturningWorkerGetsItsShareOneInstanceAtATimeWhileMastersChange() {
        ElasticFixture web =
                crowded(5, new RolloutPolicy(Mode.ROLLING, 3, 10, 0, 2)).pass(50);
        assertThat(web.placement().values()).containsOnly("w1");
        assertThat(web.state().status().warnings().toString()).contains("not spread");
        for (int i = 0; i < 20; i++) {
            web.pass(7, serving(web, 5, 6)).bench.newTerm();
        }
        assertSpread(web, List.of("", ""), 0);
        assertThat(web.state().last()).as("two moves and no more").isEqualTo(7);
    }

    @Test
    void withRebalancingOffThereIsOnlyAWarning() {
        ElasticFixture web = crowded(2, RolloutPolicy.LAZY).withoutRebalancing().pass(90);
        assertThat(web.placement().values()).containsOnly("w1");
        assertThat(web.state().status().warnings().toString()).contains("turned off");
    }

    @Test
    void aMoveToAFaultyWorkerIsAbandonedAndNotRepeatedSoon() {
        for (boolean starts : List.of(true, false)) {
            ElasticFixture web = crowded(2, ROLLING);
            (starts ? web.firewalled : web.unstartable).add("w2");
            web.pass(300, serving(web, 2, 3));
            assertThat(web.placement()).containsOnlyKeys("web-1", "web-2");
            assertThat(web.state().last()).isEqualTo(3);
        }
    }

    @Test
    void aMoveThatARebootOfItsTargetInterruptsIsRepeatedSoon() {
        ElasticFixture web = crowded(2, ROLLING);
        web.unstartable.add("w2");
        for (int i = 0; i < 90 && web.state().spread().move().isEmpty(); i++) {
            web.pass(1);
        }
        assertThat(web.state().spread().move()).isPresent();

        web.lose("w2");
        web.unstartable.clear();
        web.pass(60, serving(web, 2, 4)).restore("w2");

        assertSpread(web.pass(90, serving(web, 2, 3)), List.of("", ""), 0);
    }

    @Test
    void spreadingDoesNotInsistOnAFaultyWorker() {
        ElasticFixture web = new ElasticFixture(3);
        web.firewalled.add("w2");
        web.unstartable.add("w3");
        assertThat(web.with(3, 3, "one", ROLLING).pass(240).state().healthy()).isEqualTo(3);
    }

    @Test
    void fullWorkersAreUpdatedInPlaceAsSuggested() {
        ElasticFixture web =
                new ElasticFixture(3, 10).with(3, 3, "one", ROLLING).pass(5);
        web.change("two", ROLLING);
        web.pass(20, serving(web, 3, 4));
        assertThat(web.state().status().why()).contains("--surge 0 --max-unavailable 1");
        web.change("two", IN_PLACE);
        web.pass(40, serving(web, 2, 4));
        assertThat(web.running("two")).isEqualTo(3);
        web.change("broken", IN_PLACE);
        web.pass(150, serving(web, 2, 3));
        assertThat(web.running("two")).isEqualTo(3);
        assertThat(web.state().healthy()).isEqualTo(3);
    }

    @Test
    void aDrainCreatesTheReplacementFirstEvenWithoutSurgeOrCapacity() {
        ElasticFixture web =
                new ElasticFixture(3, 10).with(2, 2, "one", IN_PLACE).pass(5);
        for (String worker : List.of("w1", "w2")) {
            web.bench.seed.change(CoreKinds.NODE, worker, n -> n.withAvailability(NodeSpec.Availability.DRAINED));
            web.pass(30, serving(web, 2, 3));
        }
        assertThat(web.placement().values()).containsExactlyInAnyOrder("w2", "w3", "");
        assertThat(web.state().status().why()).contains("A replacement is waiting");
    }

    @Test
    void anInstanceThatServesWithoutItsAgentStaysUntilItIsReplaced() {
        ElasticFixture web = new ElasticFixture(3).with(3, 3, "one", ROLLING).pass(5);
        Map<String, String> before = web.placement();
        web.agentless.add("w1");
        web.lose("w1");
        assertThat(web.pass(90, serving(web, 3, 3)).placement()).isEqualTo(before);
        assertThat(web.pass(60, serving(web, 3, 4)).placement()).doesNotContainValue("w1");
    }

    @Test
    void theFirstWorkerBackFromAnOutageDoesNotGetEverything() {
        for (String zone : List.of("north", "")) {
            ElasticFixture web = new ElasticFixture(3)
                    .zones(List.of(zone, zone, zone))
                    .with(3, 3, "one", ROLLING)
                    .pass(5);
            Map<String, String> before = web.placement();
            List.of("w1", "w2", "w3").forEach(web::lose);
            web.pass(70).restore("w3");
            assertThat(web.pass(20).placement()).isEqualTo(before);
            assertThat(web.pass(20).placement().values()).containsOnly("w3");
        }
    }

    @Test
    void instancesAndLoadBalancersGoOnlyToWorkersWithTheirPurpose() {
        ElasticFixture web = new ElasticFixture(3);
        Map.of("w1", NodePurpose.VPN, "w2", NodePurpose.INSTANCES, "w3", NodePurpose.BALANCER)
                .forEach((node, purpose) ->
                        web.bench.seed.change(CoreKinds.NODE, node, spec -> spec.withPurposes(Set.of(purpose))));
        web.with(3, 3, "one", ROLLING).pass(5);
        assertThat(web.placement().values()).containsExactly("w2", "w2", "w2");
        assertThat(web.bench.resources().list(ElasticKinds.LOAD_BALANCER))
                .extracting(balancer -> balancer.spec().node())
                .containsExactly("w3");
        assertThat(new MemberPortPlanner(web.bench.resources()).plan().values())
                .singleElement()
                .satisfies(ports -> assertThat(ports.getBalancersList()).containsExactly("w3.example"));
    }

    @Test
    void theInstancesOfARemovedWorkerAreReplacedAlthoughTheyStillAnswer() {
        ElasticFixture web = new ElasticFixture(2).with(4, 4, "one", ROLLING).pass(5);
        assertThat(web.placement().values()).contains("w1");
        web.agentless.add("w1");
        web.lose("w1");
        web.bench.seed.delete(CoreKinds.NODE, "w1");
        web.pass(1);
        assertThat(web.bench.resources().list(ElasticKinds.LOAD_BALANCER))
                .flatMap(balancer -> balancer.spec().members())
                .noneMatch(member -> member.at().host().equals("w1.example"));
        web.pass(25);
        assertThat(web.placement().values()).containsExactly("w2", "w2", "w2", "w2");
        assertThat(web.state().healthy()).isEqualTo(4);
    }
}
