package dev.covey.master.wiring;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class CapacityTest {

    private static final String USERS = SELF + "/users";
    private static final StoreCapacity SMALL = new StoreCapacity("master-1", 84L << 20);

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final ResourceSeeder seed = new ResourceSeeder(fixture.store);

    @BeforeEach
    void aSmallClusterWithOneUser() {
        commit(SMALL.row());
        root.post(USERS, "{\"name\":\"anna\"}");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aFullStoreRefusesNewDataUntilSomethingIsDeleted() {
        fillTo(SMALL.limitBytes() - 100);
        TestApiClient.Answer refused = root.post(USERS, "{\"name\":\"ben\"}");
        assertThat(refused.status()).isEqualTo(507);
        assertThat(refused.code()).isEqualTo("quota");
        assertThat(refused.text()).contains("The database is full: 'master-1' has memory for 1 MiB");
        assertThat(root.post(USERS + "?plan=true", "{\"name\":\"ben\"}").code()).isEqualTo("quota");
        assertThat(root.post(SELF + "/routes", "{\"name\":\"west\"}").code()).isEqualTo("quota");

        assertThat(root.delete(USERS + "/anna").status()).isEqualTo(204);
        emptyTheTrash();
        assertThat(root.post(USERS, "{\"name\":\"ben\"}").status()).isEqualTo(201);
    }

    @Test
    void aBulkRequestCreatesWhatFits() {
        fillTo(SMALL.limitBytes() - 3000);
        JsonNode result = root.post(
                        USERS + ":bulk", "{\"action\":\"create\",\"items\":[{\"name\":\"b\"},{\"name\":\"c\"}]}")
                .json();
        assertThat(result.path("changed").asInt()).isEqualTo(1);
        assertThat(result.findValuesAsString("code")).containsExactly("quota");
    }

    @Test
    void smallUpdatesAndEssentialCommandsUseTheReserveUntilItIsGoneToo() {
        fillTo(SMALL.limitBytes());
        assertThat(note(100).status()).isEqualTo(200);
        assertThat(root.post(SELF + "/join-strings", "{}").status()).isEqualTo(201);

        fillTo(SMALL.limitBytes() * 5 / 4);
        assertThat(note(200).code()).isEqualTo("quota");
        assertThat(root.post(SELF + "/join-strings", "{}").code()).isEqualTo("quota");
        assertThat(root.patch(USERS + "/anna", "{\"enabled\":false}").status()).isEqualTo(200);
        assertThat(note(10).status()).isEqualTo(200);
        assertThat(root.delete(USERS + "/anna").status()).isEqualTo(204);
        emptyTheTrash();
    }

    @Test
    void logsDoNotUseUpTheCapacity() {
        long before = fixture.store.view().costBytes();
        root.post(USERS, "{\"name\":\"ben\"}");
        assertThat(fixture.store.view().costBytes()).isGreaterThan(before + 2000);
        root.delete(USERS + "/ben");
        emptyTheTrash();
        assertThat(fixture.store.view().costBytes()).isEqualTo(before);
    }

    @Test
    void theStatusShowsTheHeadroom() {
        commit(new StoreCapacity("master-1", 182L << 20).row());
        JsonNode database = root.get("/v1/status").json().at("/cluster/database");
        assertThat(database.path("usedBytes").asLong()).isEqualTo(1 << 20);
        assertThat(database.path("limitBytes").asLong()).isEqualTo(78 << 20);
        assertThat(database.path("limitedBy").asString()).isEqualTo("master-1");
    }

    @Test
    void aWorkerIsPromotedOnlyIfItHoldsTheDataOrIsAsLargeAsTheSmallestMaster() {
        fillTo(SMALL.limitBytes() + 1000);
        assertThat(promote("tiny", 70L << 20).code()).isEqualTo("node_too_small");
        assertThat(promote("twin", SMALL.heapBytes() - 1000).status()).isEqualTo(200);
    }

    /** A cluster does this by itself while its database is nearly full. */
    private void emptyTheTrash() {
        assertThat(root.send("POST trash:empty {'forever': true}").status()).isEqualTo(200);
    }

    private TestApiClient.Answer promote(String node, long heapBytes) {
        seed.node(node, NodeRole.WORKER)
                .status(CoreKinds.NODE, node, new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "", List.of()));
        var capacity = new ObservedNode.Capacity(
                1, 1, 1, false, false, false, "", Optional.empty(), Optional.of(heapBytes), Optional.empty());
        commit(new ObservedNode("", List.of(), Optional.of(capacity)).put(node));
        return root.post(SELF + "/masters", "{\"node\":\"%s\"}".formatted(node));
    }

    private TestApiClient.Answer note(int length) {
        return root.patch(USERS + "/anna", "{\"note\":\"%s\"}".formatted("n".repeat(length)));
    }

    private void fillTo(long bytes) {
        for (int part = 2; part > 0; part--) {
            String row = "x/filler/" + fixture.store.view().revision();
            commit(new RowMutation.Put(row, new byte[0]));
            long missing = bytes - fixture.store.view().costBytes();
            commit(new RowMutation.Put(row, new byte[Math.toIntExact(missing / part)]));
        }
    }

    private void commit(RowMutation change) {
        seed.commit(new TransactionBuilder(fixture.store.view()).addAll(List.of(), List.of(change)));
    }
}
