package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.ChainItem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What each worker of a chain is told. */
final class ChainFeedTest {

    private final DispatchFixture bench = new DispatchFixture();
    private final ResourceSeeder seed = bench.seed
            .node("w3", NodeRole.WORKER)
            .user("anna", 1)
            .inbound("i", "w1", "")
            .hops("i", "w2", "w3");
    private final FakeAgent entry = bench.agent("w1").register();
    private final FakeAgent middle = bench.agent("w2").register();
    private final FakeAgent exit = bench.agent("w3").register();

    @Test
    void eachHopCanLogInToTheNextAndOnlyTheEntryKnowsUsers() {
        assertThat(place(entry, "i").getNext().getCredential())
                .isEqualTo(place(middle, "i-hop2").getCredential());
        String ofExit = place(exit, "i-hop3").getCredential();
        assertThat(place(middle, "i-hop2").getNext().getCredential())
                .isEqualTo(ofExit)
                .isNotEmpty();
        assertThat(place(exit, "i-hop3").hasNext()).isFalse();
        assertThat(entry.items.toString()).contains("user/").doesNotContain(ofExit, "key on");
        assertThat(List.of(middle.items, exit.items).toString()).doesNotContain("user/", "key of i");
    }

    @Test
    void aWorkerThatLeavesTheChainLosesItsListenerAndItsLogin() {
        String before = place(exit, "i-hop3").getCredential();
        seed.hops("i", "w3");
        assertThat(place(exit, "i-hop2").getCredential())
                .isEqualTo(place(entry, "i").getNext().getCredential())
                .isNotEqualTo(before);
        assertThat(middle.items).doesNotContainKey("inbound/i-hop2");
        assertThat(exit.items).doesNotContainKey("inbound/i-hop3");
    }

    @Test
    void aRemovedHopClosesTheChainInsteadOfShorteningIt() {
        bench.settle();
        seed.commit(new TransactionBuilder(bench.store.view())
                .delete(new Resources(bench.store.view()).require(CoreKinds.NODE, "w3")));
        assertThat(place(entry, "i").hasNext()).isFalse();
        assertThat(entry.inbound("i").getEgress().hasChain()).isTrue();
        assertThat(middle.items).doesNotContainKey("inbound/i-hop2");
    }

    private ChainItem place(FakeAgent agent, String listener) {
        bench.settle();
        return agent.inbound(listener).getEgress().getChain();
    }
}
