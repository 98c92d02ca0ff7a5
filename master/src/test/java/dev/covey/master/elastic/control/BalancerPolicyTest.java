package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.balancers.BackendItems;
import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.balancers.ElasticNames;
import dev.covey.master.elastic.balancers.FloatingAddresses;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeSpec.Availability;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** What the masters decide about health checks and floating addresses. */
final class BalancerPolicyTest {

    private static final String ADDRESS = "10.0.0.60";

    private final ElasticFixture web =
            new ElasticFixture(4).with(2, 2, "one", RolloutPolicy.LAZY).pass(5);

    private int created;

    @Test
    void theStatusQuotesAFailedCheck() {
        web.failedCheck = "GET / got '400 Bad Request'";
        web.firewalled.addAll(List.of("w1", "w2", "w3", "w4"));
        web.pass(5);
        assertThat(web.state().status().why()).contains("The health check fails: GET / got '400 Bad Request'.");
    }

    @Test
    void aLoadBalancerThatHasNoHealthyInstanceYetIsNamed() {
        assertThat(BalancerDrainer.workersNotServing(web.bench.resources(), ElasticFixture.WEB))
                .isEmpty();
        var late = web.bench.resources().list(ElasticKinds.LOAD_BALANCER).getFirst();
        var report = new ObservedBalancer(late.spec().node(), ReportedState.ACTIVE, "", Map.of());

        web.bench.seed.commit(
                new TransactionBuilder(web.bench.store.view()).put((RowMutation.Put) report.put(late.id())));

        assertThat(BalancerDrainer.workersNotServing(web.bench.resources(), ElasticFixture.WEB))
                .containsExactly(late.spec().node());
    }

    @Test
    void checksSendTheOldestDomain() {
        change(listener -> listener.put("healthPath", "/health"));
        for (String name : List.of("shop.example.org", "blog.example.org")) {
            create(
                    name,
                    new DomainSpec(
                            ElasticFixture.WEB,
                            "",
                            0,
                            false,
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()));
            web.pass(2);
        }
        assertThat(BackendItems.of(on(ElasticFixture.WEB, "w1")).getHealthHost())
                .isEqualTo("shop.example.org");
    }

    @Test
    void theAddressIsPublishedAndTwoHoldersAreReported() {
        assertThat(addresses().published(ElasticFixture.WEB)).isEmpty();
        change(listener -> listener.put("floatingAddress", ADDRESS));
        web.holders.addAll(List.of("w1", "w2"));
        web.pass(2);
        assertThat(addresses().published(ElasticFixture.WEB)).contains(ADDRESS);
        assertThat(addresses().state(ElasticFixture.WEB).problem()).contains("Several workers");
        web.lose("w1");
        assertThat(addresses().state(ElasticFixture.WEB))
                .isEqualTo(new FloatingAddresses.FloatingAddressState(List.of("w2"), ""));
    }

    @Test
    void aDrainedHolderIsThePredecessorUntilItStops() {
        change(listener -> listener.put("floatingAddress", ADDRESS).put("drainSeconds", 0));
        web.bench.seed.change(
                CoreKinds.NODE,
                "w2",
                spec -> Json.read(Json.tree(spec).put("publicAddress", "10.0.0.2"), NodeSpec.class));
        web.holders.add("w2");
        web.pass(2);
        List.of("w1", "w2").forEach(this::drain);
        web.pass(3);
        web.holders.clear();
        web.pass(4);
        assertThat(on(ElasticFixture.WEB, "w2").isIn(Phase.WITHDRAWN)).isTrue();
        assertThat(on(ElasticFixture.WEB, "w3").predecessor()).isEqualTo("10.0.0.2");
        web.restartAgent("w2");
        web.pass(2);
        assertThat(on(ElasticFixture.WEB, "w3").predecessor())
                .as("while its agent restarts")
                .isEqualTo("10.0.0.2");
        web.restore("w2");
        web.pass(30);
        assertThat(on(ElasticFixture.WEB, "w3").predecessor()).isEmpty();
    }

    @Test
    void aHolderKeepsTheAddressUntilEverySuccessorKnowsOfTheHandover() {
        change(listener -> listener.put("floatingAddress", ADDRESS));
        web.bench.seed.change(
                CoreKinds.NODE,
                "w2",
                spec -> Json.read(Json.tree(spec).put("publicAddress", "10.0.0.2"), NodeSpec.class));
        web.holders.add("w2");
        web.pass(2);
        web.unaware.add("w1");

        drain("w2");
        web.pass(10);
        assertThat(on(ElasticFixture.WEB, "w2").drain()).isEmpty();

        web.unaware.clear();
        web.pass(2);
        assertThat(on(ElasticFixture.WEB, "w2").isIn(Phase.WITHDRAWN)).isTrue();
    }

    @Test
    void clustersThatShareAnAddressShareTheirWorkers() {
        drain("w1");
        web.pass(5);
        create("blog", new ElasticClusterSpec(edited(listener -> listener.put("port", 81))));
        web.pass(5);
        web.bench.seed.change(CoreKinds.NODE, "w1", spec -> spec.withAvailability(Availability.ACTIVE));
        change(listener -> listener.put("floatingAddress", ADDRESS));
        ElasticSpec blog = edited(listener -> listener.put("port", 81));
        web.bench.seed.change(CoreKinds.CLUSTER, "blog", _ -> new ElasticClusterSpec(blog));
        web.pass(15);
        assertThat(ElasticNames.serving(web.bench.resources(), "blog")).containsExactlyInAnyOrder("w1", "w2");
    }

    /** Creates a resource that is younger than all before it. */
    private void create(String name, ResourceSpec spec) {
        ResourceMeta meta = ResourceMeta.first(
                name.replace('.', '-'),
                name,
                Instant.parse("2031-01-01T00:00:00Z").plusSeconds(created++));
        web.bench.seed.commit(new TransactionBuilder(web.bench.store.view()).create(meta, spec));
    }

    private void drain(String node) {
        web.bench.seed.change(CoreKinds.NODE, node, spec -> spec.withAvailability(Availability.DRAINED));
    }

    private FloatingAddresses addresses() {
        return new FloatingAddresses(web.bench.resources());
    }

    private ElasticSpec edited(Consumer<ObjectNode> edit) {
        ObjectNode spec = Json.tree(web.wanted());
        edit.accept(spec.withObject("/listener"));
        return Json.read(spec, ElasticSpec.class);
    }

    private void change(Consumer<ObjectNode> edit) {
        ElasticSpec spec = edited(edit);
        web.bench.seed.change(CoreKinds.CLUSTER, ElasticFixture.WEB, _ -> new ElasticClusterSpec(spec));
    }

    private LoadBalancerSpec on(String cluster, String node) {
        return web.bench.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(balancer ->
                        balancer.cluster().equals(cluster) && balancer.node().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
