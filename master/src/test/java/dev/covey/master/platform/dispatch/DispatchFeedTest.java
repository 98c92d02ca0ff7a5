package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.wire.UserCredentials;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster.MessageCase;
import dev.covey.wire.v1.NodeAddress;
import dev.covey.wire.v1.Register;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DispatchFeedTest {
    private final DispatchFixture bench = new DispatchFixture();

    private FakeAgent registered(String node) {
        FakeAgent agent = bench.agent(node).register();
        bench.settle();
        return agent;
    }

    @Test
    void aNodeGetsItsInboundsAndTheUsersOfTheirRoutes() {
        bench.seed.route("a").route("b").inbound("i1", "w1", "a").inbound("i2", "w2", "b");
        bench.activeUser("everywhere", 1).activeUser("only-a", 2, "a").activeUser("only-b", 3, "b");
        FakeAgent agent = registered("w1");

        assertThat(agent.items.keySet()).containsExactly("inbound/i1", "user/1", "user/2");
        assertThat(agent.inbound("i1").getPrivateKey()).isEqualTo("key of i1");
        assertThat(agent.gaps).isZero();
    }

    @Test
    void aWorkerLearnsNothingThatIsValidOnAnother() {
        bench.seed.inbound("i1", "w1", "").inbound("i2", "w2", "");
        bench.activeUser("u", 1);
        String secret = ResourceSeeder.open(
                ResourceSeeder.userSpec(1, 0, Optional.empty()).credential());

        assertThat(registered("w1").items.toString())
                .contains(UserCredentials.nodeKey(secret, "w1"))
                .doesNotContain(secret, UserCredentials.nodeKey(secret, "w2"));
        assertThat(registered("w2").items.toString()).contains(UserCredentials.nodeKey(secret, "w2"));
    }

    @Test
    void aNodeWithoutInboundsGetsAnEmptySet() {
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");

        assertThat(agent.items).isEmpty();
        assertThat(agent.count(MessageCase.ASSIGNMENTS)).isEqualTo(1);
    }

    @Test
    void aChangeOfAUserIsOneDelta() {
        bench.seed.inbound("i1", "w1", "");
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        bench.activeUser("v", 2);
        bench.settle();
        bench.status("u", UserStatus.State.LIMITED);
        bench.settle();

        assertThat(agent.items.keySet()).containsExactly("inbound/i1", "user/2");
        assertThat(agent.count(MessageCase.ASSIGNMENTS)).isEqualTo(3);
        assertThat(agent.gaps).isZero();
    }

    @Test
    void aDisabledUserIsUnassignedWithoutWaitingForAController() {
        bench.seed.inbound("i1", "w1", "");
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        bench.seed.change(
                VpnKinds.USER,
                "u",
                s -> new UserSpec(
                        s.number(),
                        new UserSettings(
                                false, 0, s.settings().expiresAt(), s.settings().routes(), ""),
                        0,
                        s.credential(),
                        s.subscription(),
                        s.subscriptionHash()));
        bench.settle();

        assertThat(agent.items).doesNotContainKey("user/1");
    }

    @Test
    void movingAnInboundToAnotherRouteSwapsItsUsers() {
        bench.seed.route("a").route("b").inbound("i1", "w1", "a");
        bench.activeUser("only-a", 1, "a").activeUser("only-b", 2, "b").activeUser("both", 3, "a", "b");
        FakeAgent agent = registered("w1");
        assertThat(agent.items.keySet()).containsExactly("inbound/i1", "user/1", "user/3");

        bench.seed.change(VpnKinds.INBOUND, "i1", s -> s.inRoute("b"));
        bench.settle();

        assertThat(agent.items.keySet()).containsExactly("inbound/i1", "user/2", "user/3");
        assertThat(agent.inbound("i1").getGeneration()).isEqualTo(2);
        assertThat(agent.gaps).isZero();
        assertThat(agent.count(MessageCase.ASSIGNMENTS)).isEqualTo(2);
    }

    @Test
    void nodesThatJoinInQuickSuccessionChangeAWorkersFilterOnlyAFewTimes() {
        bench.seed.inbound("i1", "w1", "");
        FakeAgent agent = registered("w1");
        for (int n = 3; n <= 100; n++) {
            bench.seed.node("w" + n, NodeRole.WORKER);
            bench.settle();
        }
        assertThat(agent.count(MessageCase.ASSIGNMENTS)).isLessThan(12);

        bench.pass(Duration.ofSeconds(2));
        assertThat(agent.inbound("i1").getEgress().getNodesList()).hasSize(101);
        assertThat(agent.gaps).isZero();
    }

    @Test
    void deletingTheLastInboundUnassignsAllUsers() {
        bench.seed.inbound("i1", "w1", "");
        bench.activeUser("u", 1);
        FakeAgent agent = registered("w1");
        bench.seed.delete(VpnKinds.INBOUND, "i1");
        bench.settle();

        assertThat(agent.items).isEmpty();
        assertThat(agent.gaps).isZero();
    }

    @Test
    void aNewLeaderTermResumesAnAgentWithoutResendingAssignments() {
        bench.seed.inbound("i1", "w1", "");
        bench.activeUser("u", 1);
        FakeAgent before = registered("w1");
        bench.cluster.elect("m1");
        bench.dispatch = bench.start();
        FakeAgent after = bench.agent("w1").resuming(before).register(before.hash.bytes(), 1);
        bench.settle();

        assertThat(after.count(MessageCase.WELCOME)).isEqualTo(1);
        assertThat(after.assignments()).singleElement().satisfies(confirmation -> {
            assertThat(confirmation.getFull()).isFalse();
            assertThat(confirmation.getSetList()).isEmpty();
            assertThat(confirmation.getRemoveList()).isEmpty();
        });

        bench.activeUser("v", 2);
        bench.settle();

        assertThat(after.items).containsKey("user/2");
        assertThat(after.gaps).isZero();
    }

    @Test
    void aFullSetIsSentInChunksAndConcurrentChangesAreNotLost() {
        bench.seed.inbound("i1", "w1", "");
        for (int n = 1; n <= 1200; n++) {
            bench.activeUser("u" + n, n);
        }
        FakeAgent agent = bench.agent("w1");
        agent.blocked = true;
        agent.register();
        bench.settle();
        agent.blocked = false;
        bench.dispatch.step(bench.clock.nanos());
        agent.blocked = true;
        bench.status("u3", UserStatus.State.EXPIRED).status("u1100", UserStatus.State.EXPIRED);
        bench.activeUser("late", 1300);
        bench.seed.inbound("i2", "w1", "");
        bench.settle();
        agent.unblock();
        bench.settle();

        assertThat(agent.items).hasSize(2 + 1199).doesNotContainKey("user/3");
        assertThat(agent.gaps).isZero();
    }

    @Test
    void aFirstInboundArrivesInOneSetWithItsManyUsers() {
        for (int n = 1; n <= 600; n++) {
            bench.activeUser("u" + n, n);
        }
        FakeAgent agent = registered("w1");

        bench.seed.inbound("i1", "w1", "");
        bench.settle();

        assertThat(agent.assignments()).allMatch(message -> message.getFull());
        assertThat(agent.items).hasSize(1 + 600);
        assertThat(agent.gaps).isZero();
    }

    @Test
    void theAgentConvergesAfterRandomChanges() {
        Random random = new Random(42);
        bench.seed.route("a").route("b").route("c");
        for (int n = 1; n <= 30; n++) {
            String[] routes = random.nextBoolean() ? new String[0] : new String[] {route(random)};
            bench.activeUser("u" + n, n, routes);
        }
        bench.seed.inbound("i1", "w1", "a").inbound("i2", "w1", "");
        FakeAgent agent = registered("w1");
        for (int round = 0; round < 300; round++) {
            agent.blocked = random.nextInt(3) == 0;
            disturb(random);
            if (random.nextInt(4) > 0) {
                bench.settle();
            }
        }
        agent.unblock();
        bench.settle();
        FakeAgent fresh = bench.agent("w1").register();
        bench.settle();

        assertThat(agent.gaps).isZero();
        assertThat(agent.items).isEqualTo(fresh.items);
    }

    private static String route(Random random) {
        return List.of("a", "b", "c").get(random.nextInt(3));
    }

    private void disturb(Random random) {
        String user = "u" + (1 + random.nextInt(30));
        switch (random.nextInt(3)) {
            case 0 -> bench.status(user, UserStatus.State.LIMITED);
            case 1 -> bench.status(user, UserStatus.State.ACTIVE);
            default -> {
                String route = random.nextBoolean() ? "" : route(random);
                String inbound = random.nextBoolean() ? "i1" : "i2";
                bench.seed.change(VpnKinds.INBOUND, inbound, (InboundSpec s) -> s.inRoute(route));
            }
        }
    }

    @Test
    void aWorkerLearnsEveryAddressOfOtherNodesAndTheirPublicPorts() {
        bench.seed.inbound("i1", "w1", "");
        FakeAgent agent = registered("w1");
        Register.Builder register =
                Register.newBuilder().setBootId("boot").addAddresses("2a00::2").addAddresses("} flush ruleset");
        bench.agent("w2").say(FromAgent.newBuilder().setRegister(register));
        bench.settle();
        NodeAddress.Builder other =
                NodeAddress.newBuilder().setHost("2a00:0:0:0:0:0:0:2").addPublicPorts(8443);
        assertThat(agent.inbound("i1").getEgress().getNodesList())
                .contains(other.build())
                .noneMatch(node -> node.getHost().contains("flush"));

        bench.seed.inbound("i2", "w2", "");
        bench.settle();
        assertThat(agent.inbound("i1").getEgress().getNodesList())
                .anyMatch(node -> node.getHost().equals(other.getHost()) && node.getPublicPortsCount() == 2);
        assertThat(agent.gaps).isZero();
    }
}
