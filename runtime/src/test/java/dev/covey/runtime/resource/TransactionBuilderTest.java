package dev.covey.runtime.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.runtime.store.memory.MemoryStore;
import org.junit.jupiter.api.Test;

class TransactionBuilderTest {
    @Test
    void aDeletionAlsoRemovesAStatusWrittenAfterTheRead() {
        MemoryCluster cluster = MemoryCluster.of("m1", "m2", "m3");
        cluster.elect("m1");
        MemoryStore store = cluster.store("m1");
        ResourceSeeder seed = new ResourceSeeder(store).route("west");
        StoreView read = store.view();
        seed.status(VpnKinds.ROUTE, "west", new RouteStatus(0, 0));

        seed.commit(new TransactionBuilder(read).delete(new Resources(read).require(VpnKinds.ROUTE, "west")));

        assertThat(store.view().list("")).extracting(row -> row.key()).noneMatch(k -> k.endsWith("west"));
    }
}
