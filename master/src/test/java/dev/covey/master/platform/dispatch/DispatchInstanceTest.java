package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.InstanceStatus.State;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.Heartbeat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DispatchInstanceTest {
    private final DispatchFixture bench = new DispatchFixture();
    private long beats;

    @BeforeEach
    void begin() {
        bench.seed
                .create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true))
                .create("small", new FlavorSpec(1000, 1L << 30, 0))
                .create(
                        "db",
                        new WorkerInstanceSpec(
                                "web",
                                "small",
                                true,
                                List.of(),
                                Map.of(),
                                List.of(),
                                InstanceSpec.Placement.NONE,
                                InstanceClass.SINGLETON,
                                LaunchSettings.NONE));
    }

    private FakeAgent registered(String node) {
        FakeAgent agent = bench.agent(node).register();
        bench.settle();
        return agent;
    }

    private void is(State state, String node) {
        bench.seed.status(GuestKinds.INSTANCE, "db", new InstanceStatus(state, node, ""));
        bench.settle();
    }

    private List<String> confirmed(FakeAgent agent) {
        Heartbeat.Builder beat = Heartbeat.newBuilder().setSeq(++beats).addSingletons("db");
        agent.say(FromAgent.newBuilder().setHeartbeat(beat));
        bench.settle();
        return agent.received.getLast().getHeartbeat().getSingletonsList();
    }

    @Test
    void anInstanceThatMovesIsTakenFromOneNodeAndGivenToAnother() {
        FakeAgent one = registered("w1");
        FakeAgent two = registered("w2");
        is(State.PENDING, "w1");
        assertThat(one.items).containsKey("instance/db");
        assertThat(two.items).isEmpty();
        is(State.PENDING, "w2");
        assertThat(one.items).isEmpty();
        assertThat(two.items).containsKey("instance/db");
        assertThat(one.gaps + two.gaps).isZero();
    }

    @Test
    void aSingletonIsConfirmedOnItsOwnNodeUntilItIsWithdrawn() {
        FakeAgent one = registered("w1");
        FakeAgent two = registered("w2");
        is(State.RUNNING, "w1");
        assertThat(confirmed(one)).containsExactly("db");
        assertThat(confirmed(two)).isEmpty();
        is(State.UNREACHABLE, "w1");
        assertThat(confirmed(one)).isEmpty();
    }
}
