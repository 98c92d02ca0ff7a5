package dev.covey.master.guests.networks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.elastic.control.ElasticFixture;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ElasticState.Presence;
import dev.covey.master.guests.groups.ElasticState.Seen;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.SegmentSpec;
import dev.covey.model.guests.SegmentSpec.ClusterService;
import dev.covey.model.guests.SegmentSpec.Neighbour;
import dev.covey.model.guests.SegmentSpec.Peer;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

final class NetworkControllerTest {

    private final EngineFixture bench = new EngineFixture(new NetworkController());

    @BeforeEach
    void begin() {
        bench.seed.create("back", new NetworkSpec("10.200.0.0/16"));
        worker("v");
        worker("w");
    }

    private void worker(String id) {
        bench.seed.node(id, NodeRole.WORKER);
        var capacity = new ObservedNode.Capacity(
                1, 1, 1, true, true, false, key(id), Optional.empty(), Optional.empty(), Optional.empty());
        var observed = new ObservedNode("1", List.of(), Optional.of(capacity));
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put((RowMutation.Put) observed.put(id)));
    }

    private static String key(String worker) {
        return worker.repeat(43) + "=";
    }

    private static WorkerInstanceSpec spec(String address) {
        return new WorkerInstanceSpec(
                "image",
                "small",
                true,
                List.of(),
                Map.of(),
                List.of(),
                InstanceSpec.Placement.NONE,
                InstanceClass.REPLICA,
                new LaunchSettings("", "back", address, "", Optional.empty()));
    }

    private void instance(String id, String node, String address) {
        place(id, node, spec(address));
    }

    private void place(String id, String node, InstanceSpec spec) {
        bench.seed.create(id, spec);
        bench.seed.status(GuestKinds.INSTANCE, id, new InstanceStatus(InstanceStatus.State.RUNNING, node, ""));
        bench.settle();
    }

    private List<SegmentSpec> segments() {
        return bench.resources().list(GuestKinds.SEGMENT).stream()
                .map(s -> s.spec())
                .toList();
    }

    @Test
    void workersLearnTheirPeersAndTheNamesOfInstances() {
        instance("db", "v", "10.200.0.2");
        assertThat(segments())
                .singleElement()
                .satisfies(alone -> assertThat(alone.peers()).isEmpty());

        instance("shop", "w", "10.200.0.3");

        assertThat(segments())
                .hasSize(2)
                .allSatisfy(each -> assertThat(each.neighbours())
                        .containsExactly(new Neighbour("db", "10.200.0.2"), new Neighbour("shop", "10.200.0.3")));
        assertThat(segments().stream().filter(s -> s.node().equals("v")).toList())
                .singleElement()
                .satisfies(onV -> assertThat(onV.peers())
                        .extracting(Peer::key, Peer::addresses)
                        .containsExactly(tuple(key("w"), List.of("10.200.0.3"))));
    }

    @Test
    void aClustersNameLeadsToItsHealthyMembersThatAreNotDraining() {
        cluster("shop");
        member("a", "10.200.0.2");
        member("b", "10.200.0.3");
        member("c", "10.200.0.4");
        String address = service().address();
        assertThat(service().members()).isEmpty();

        Instant now = bench.clock.instant();
        Seen healthy = new Seen(Presence.HEALTHY, now, false);
        ObjectNode state = Json.tree(ElasticState.first(3));
        state.set("seen", Json.tree(Map.of("a", healthy, "b", healthy, "c", new Seen(Presence.SILENT, now, false))));
        state.set("leaving", Json.tree(Map.of("b", now)));
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .put(new RowMutation.Put(ElasticState.row("shop"), Json.bytes(state))));
        bench.settle();

        assertThat(service())
                .isEqualTo(new ClusterService(
                        "shop", List.of("shop", "shop.cluster.internal"), address, List.of("10.200.0.2")));
    }

    @Test
    void theOlderOfAnInstanceAndAClusterHasTheirName() {
        namesake("older", Instant.EPOCH, "10.200.0.2");
        cluster("shop");
        assertThat(service().names()).containsExactly("shop.cluster.internal");

        member("a", "10.200.0.3");
        bench.seed.delete(GuestKinds.INSTANCE, "older");
        namesake("younger", Instant.parse("2100-01-01T00:00:00Z"), "10.200.0.4");

        assertThat(service().names()).containsExactly("shop", "shop.cluster.internal");
        assertThat(segments().getFirst().neighbours())
                .extracting(Neighbour::name)
                .containsExactly("a");
    }

    private void namesake(String id, Instant createdAt, String address) {
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .create(ResourceMeta.first(id, "Shop", createdAt), spec(address)));
        bench.seed.status(GuestKinds.INSTANCE, id, new InstanceStatus(InstanceStatus.State.RUNNING, "v", ""));
        bench.settle();
    }

    private ClusterService service() {
        return segments().getFirst().services().getFirst();
    }

    private void cluster(String id) {
        bench.seed.create(id, new ElasticClusterSpec(ElasticFixture.specOf(spec(""))));
        bench.settle();
    }

    private void member(String id, String address) {
        var owner = new InstanceSpec.MemberOwner("shop", 1);
        place(id, "v", spec("").ownedBy(owner, new PublishedPort(30_000, 80), address));
    }

    @Test
    void anEmptyNetworkHasNoSegments() {
        instance("db", "v", "10.200.0.2");
        bench.seed.delete(GuestKinds.INSTANCE, "db");
        bench.settle();
        assertThat(segments()).isEmpty();
    }
}
