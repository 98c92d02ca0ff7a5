package dev.covey.master.cluster.membership.masters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.NodeStatus.State;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.memory.MemoryStore;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three masters of which the third is lost, and two workers that may take its place. */
final class MasterVacancyTest {

    private static final Instant LOST = Instant.parse("2030-01-01T00:00:00Z");

    private final MemoryStore store = MemoryStore.single("m1");
    private final ResourceSeeder seed = new ResourceSeeder(store);

    @BeforeEach
    void lose() {
        for (String master : List.of("m1", "m2", "m3")) {
            seed.node(master, NodeRole.MASTER);
            is(master, State.READY);
        }
        for (String worker : List.of("w1", "w2", "w3")) {
            seed.node(worker, NodeRole.WORKER);
            is(worker, State.READY);
        }
        place("w1", "", 600);
        place("w2", "", 300);
        is("m3", State.LOST);
    }

    private void is(String node, State state) {
        seed.status(CoreKinds.NODE, node, new NodeStatus(state, LOST, "", "0.1.0", List.of()));
    }

    private void place(String node, String zone, int standInSeconds) {
        seed.change(
                CoreKinds.NODE,
                node,
                n -> new NodeSpec(
                                n.roles(),
                                zone,
                                n.links(),
                                n.publicAddress(),
                                n.ports(),
                                n.keyPin(),
                                n.availability(),
                                n.coefficientMilli())
                        .standingIn(standInSeconds));
    }

    /** Who takes whose place so many seconds after the loss. */
    private String after(long seconds) {
        return MasterVacancy.of(new Resources(store.view()), LOST.plusSeconds(seconds))
                .map(v -> v.standIn().name() + " for " + v.lost().name())
                .orElse("nobody");
    }

    @Test
    void theStandInWithTheShortestDelayReplacesTheLostMaster() {
        assertThat(after(299)).isEqualTo("nobody");
        assertThat(after(300)).isEqualTo("w2 for m3");
    }

    @Test
    void aZoneWithoutALiveMasterIsPreferred() {
        place("w1", "elsewhere", 600);

        assertThat(after(600)).isEqualTo("w1 for m3");
    }

    @Test
    void aLostOrDrainedWorkerIsNotChosen() {
        is("w2", State.LOST);
        seed.change(CoreKinds.NODE, "w1", n -> n.withAvailability(NodeSpec.Availability.DRAINED));

        assertThat(after(9_000)).isEqualTo("nobody");
    }

    @Test
    void aMasterInMaintenanceIsNotReplaced() {
        seed.change(CoreKinds.NODE, "m3", n -> n.withAvailability(NodeSpec.Availability.MAINTENANCE));

        assertThat(after(9_000)).isEqualTo("nobody");
    }

    @Test
    void aStandbyWithoutAVoteIsNotReplaced() {
        seed.delete(CoreKinds.NODE, "m2");

        assertThat(after(9_000)).isEqualTo("nobody");
    }

    @Test
    void aFailedReplacementIsNotRetriedForAnHour() {
        seed.create("o", OperationSpec.of(OperationSpec.MASTER_STAND_IN, "", "a", OperationSpec.swap("w2", "m3")));
        assertThat(after(9_000)).as("it holds the topology").isEqualTo("nobody");

        seed.status(
                CoreKinds.OPERATION,
                "o",
                new OperationStatus(OperationStatus.State.FAILED, 1, List.of(), List.of(), "no room"));
        assertThat(after(3_599)).isEqualTo("nobody");
        assertThat(after(3_600)).isEqualTo("w2 for m3");
    }
}
