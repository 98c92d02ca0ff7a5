package dev.covey.master.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Kind;
import dev.covey.model.LaunchSettings;
import dev.covey.model.NetworkSpec;
import dev.covey.model.NodeRole;
import dev.covey.model.SegmentSpec;
import dev.covey.model.SegmentSpec.Neighbour;
import dev.covey.model.SegmentSpec.Peer;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
        var capacity =
                new ObservedNode.Capacity(1, 1, 1, true, true, false, key(id), Optional.empty(), Optional.empty());
        var observed = new ObservedNode("1", List.of(), Optional.of(capacity));
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put((RowMutation.Put) observed.put(id)));
    }

    private static String key(String worker) {
        return worker.repeat(43) + "=";
    }

    private void instance(String id, String node, String address) {
        bench.seed.create(
                id,
                new WorkerInstanceSpec(
                        "image",
                        "small",
                        true,
                        List.of(),
                        Map.of(),
                        List.of(),
                        InstanceSpec.Placement.NONE,
                        InstanceClass.KEEP,
                        new LaunchSettings("", "back", address, "", Optional.empty())));
        bench.seed.status(Kind.INSTANCE, id, new InstanceStatus(InstanceStatus.State.RUNNING, node, ""));
        bench.settle();
    }

    private List<SegmentSpec> segments() {
        return bench.resources().list(Type.SEGMENT).stream().map(s -> s.spec()).toList();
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
    void anEmptyNetworkHasNoSegments() {
        instance("db", "v", "10.200.0.2");
        bench.seed.delete(Type.INSTANCE, "db");
        bench.settle();
        assertThat(segments()).isEmpty();
    }
}
