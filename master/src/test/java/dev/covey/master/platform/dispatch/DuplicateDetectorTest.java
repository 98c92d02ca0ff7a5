package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.Register;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DuplicateDetectorTest {
    private static final String OWN = "w1.example";
    private static final String OTHER = "192.0.2.9";

    private final DispatchFixture bench = new DispatchFixture();

    private FakeAgent register(String bootId, String address) {
        FakeAgent agent = bench.agent("w1")
                .say(FromAgent.newBuilder()
                        .setRegister(Register.newBuilder().setBootId(bootId).addAddresses(address)));
        bench.settle();
        return agent;
    }

    private List<EventSpec> events() {
        return new Resources(bench.store.view())
                .list(CoreKinds.EVENT).stream().map(Resource::spec).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {OWN, OTHER})
    void duplicatesAreRefusedWithOneEventWhileTheOriginalStaysConnected(String address) {
        FakeAgent original = register("original", OWN);
        List<String> refusals = new ArrayList<>();
        for (int second = 0; second < 20; second++) {
            original.beat(second);
            bench.pass(Duration.ofSeconds(1));
            refusals.addAll(register("copy" + second % 2, address).refusals());
        }
        assertThat(original.closed).isFalse();
        assertThat(refusals).hasSize(20).endsWith("duplicate_node", "duplicate_node");
        assertThat(events()).singleElement().asString().contains("node 'w1'", address);
    }

    @Test
    void theMachineWithTheNodesAddressWinsEvenIfItComesSecondOrPauses() {
        FakeAgent copy = register("copy", OTHER);
        FakeAgent original = register("original", OWN);
        assertThat(copy.refusals()).containsExactly("replaced");
        bench.pass(Duration.ofSeconds(5));
        assertThat(register("copy", OTHER).closed).isTrue();
        assertThat(original.closed).isFalse();
    }

    @Test
    void aRestartAfterAPowerCutIsNotADuplicate() {
        FakeAgent dead = register("first", OWN);
        assertThat(register("second", OWN).refusals()).containsExactly("session_exists");
        dead.beat(1);
        bench.pass(Duration.ofSeconds(4));
        assertThat(register("second", OWN).closed).isFalse();
        assertThat(events()).isEmpty();
    }
}
