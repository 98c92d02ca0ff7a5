package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.control.ElasticFixture;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.NodeAddress;
import dev.covey.wire.v1.StatusReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What workers are told about where their guests and VPN users may connect. */
final class GuestEgressFeedTest {
    private static final InstanceSpec INSTANCE = new WorkerInstanceSpec(
            "image",
            "flavor",
            true,
            List.of(),
            Map.of(),
            List.of(),
            new InstanceSpec.Placement("", "", "", ""),
            InstanceClass.REPLICA,
            LaunchSettings.NONE);

    private final DispatchFixture bench = new DispatchFixture();
    private final FakeAgent one = bench.agent("w1").register();
    private final FakeAgent two = bench.agent("w2").register();

    private void placeOn(String node) {
        bench.seed.status(GuestKinds.INSTANCE, "a", new InstanceStatus(InstanceStatus.State.RUNNING, node, ""));
        bench.settle();
    }

    private EgressItem egress() {
        return Objects.requireNonNull(one.items.get("guest-egress/w1")).getGuestEgress();
    }

    @Test
    void onlyAWorkerWithAnInstanceFollowsTheAllowList() {
        bench.seed.cluster("c").create("a", INSTANCE);
        placeOn("w1");
        assertThat(egress().getAllowedNetworksList()).isEmpty();
        assertThat(two.items).isEmpty();

        bench.seed.change(
                CoreKinds.OWN_CLUSTER, "c", spec -> spec.withGuestAllowedNetworks(Optional.of(List.of("10.1.0.0/16"))));
        bench.settle();
        assertThat(egress().getAllowedNetworksList()).containsExactly("10.1.0.0/16");

        placeOn("w2");
        assertThat(one.items).isEmpty();
        assertThat(two.items).containsKey("guest-egress/w2");
    }

    @Test
    void aLoadBalancersPortOpensOnlyWhenItsWorkerHasBoundIt() {
        ElasticSpec.ListenerSpec listener = ElasticFixture.specOf(INSTANCE).listener();
        int port = listener.port();
        bench.seed
                .create("a", INSTANCE)
                .create("b", new LoadBalancerSpec("web", "w2", listener, List.of(), List.of(), ""));
        placeOn("w1");
        assertThat(egress().getNodesList())
                .isNotEmpty()
                .noneMatch(node -> node.getPublicPortsList().contains(port));
        assertThat(egress().getNodesList())
                .flatMap(NodeAddress::getBalancerPortsList)
                .isEmpty();

        ItemStatus.Builder bound = ItemStatus.newBuilder()
                .setKey("load-balancer/b")
                .setState(ItemStatus.State.ACTIVE)
                .addPorts(port)
                .addPorts(22);
        two.say(FromAgent.newBuilder()
                .setReport(StatusReport.newBuilder().setSeq(1).addItems(bound)));
        bench.pass(Duration.ofSeconds(1));

        assertThat(egress().getNodesList())
                .anyMatch(node -> node.getPublicPortsList().contains(port));
        assertThat(egress().getNodesList())
                .flatMap(NodeAddress::getBalancerPortsList)
                .containsOnly(port);
    }
}
