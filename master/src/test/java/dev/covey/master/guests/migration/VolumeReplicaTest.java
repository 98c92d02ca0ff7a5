package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A volume shows whether it has a current replica, and planned work does not take it away. */
final class VolumeReplicaTest extends PlacementFixture {

    private void replicatedTo(String node) {
        put(
                ObservedVolume.REPLICA_PREFIX + "root",
                new ObservedVolume(
                        node, "root-r0", 1, ReportedState.ACTIVE, "", false, Optional.of(engine.clock.instant())));
    }

    private void assertVolume(VolumeStatus.State state, String why) {
        engine.settle();
        VolumeStatus status =
                resources().require(GuestKinds.VOLUME, "root").status().orElseThrow();
        assertThat(status.state()).isEqualTo(state);
        assertThat(status.why()).contains(why);
    }

    private List<String> findings() {
        return CurrentFindings.types(engine, "volume_degraded");
    }

    @ParameterizedTest
    @CsvSource({"was removed", "is lost", "no longer serves instances"})
    void aVolumeIsDegradedFromTheLossOfItsReplicaUntilANewOneIsComplete(String cause) {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        assertVolume(VolumeStatus.State.READY, "");
        replicatedTo("c");
        switch (cause) {
            case "was removed" -> engine.seed.delete(CoreKinds.NODE, "c");
            case "is lost" ->
                engine.seed.status(
                        CoreKinds.NODE,
                        "c",
                        new NodeStatus(NodeStatus.State.LOST, engine.clock.instant(), "", "1", List.of()));
            default -> engine.seed.change(CoreKinds.NODE, "c", spec -> spec.withPurposes(Set.of(NodePurpose.VPN)));
        }
        assertVolume(
                VolumeStatus.State.DEGRADED,
                cause + ". Replicate it to another ('covey volume update --replicate-to NODE root').");
        assertThat(findings()).hasSize(1);
        assertThat(new MigrationChecks(resources(), resources().require(GuestKinds.WORKER_INSTANCE, "vm")).target("b"))
                .as("a degraded volume can still move")
                .isEqualTo("b");

        engine.seed.change(
                GuestKinds.VOLUME,
                "root",
                spec -> spec.withReplication(Optional.of(new VolumeSpec.Replication("b", 5))));
        assertVolume(VolumeStatus.State.DEGRADED, "not complete yet");
        replicatedTo("b");
        assertVolume(VolumeStatus.State.READY, "");
        assertThat(findings()).isEmpty();
    }

    private void failReplication() {
        put(
                ObservedVolume.PREFIX + "root",
                new ObservedVolume("a", "root-0", 1, ReportedState.ACTIVE, "No space.", true, Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, Its replica is more than 2 min old, 1",
        "true, true, so nothing fails over to it by itself. No space., 1",
        "false, true, Its new replica is not complete yet. No space., 1",
        "false, false, Its new replica is not complete yet., 0"
    })
    void aVolumeIsDegradedWhileItsReplicaIsBehind(boolean complete, boolean failing, String why, int faults) {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 1)));
        if (complete) {
            replicatedTo("c");
        }
        if (failing) {
            failReplication();
        }
        engine.pass(Duration.ofMinutes(1));
        assertVolume(VolumeStatus.State.READY, "");

        engine.pass(Duration.ofMinutes(4));
        assertVolume(VolumeStatus.State.DEGRADED, why);
        assertThat(findings()).hasSize(faults);
        replicatedTo("c");

        assertVolume(VolumeStatus.State.READY, "");
        assertThat(findings()).isEmpty();
    }

    @Test
    void aRestartOfTheReplicasWorkerCausesNoWarning() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 1)));
        replicatedTo("c");
        engine.seed.status(
                CoreKinds.NODE,
                "c",
                new NodeStatus(
                        NodeStatus.State.RESTARTING,
                        engine.clock.instant(),
                        "",
                        "1",
                        List.of(),
                        Optional.of(PlannedAbsence.AGENT_RESTART)));
        failReplication();
        engine.pass(Duration.ofMinutes(4));
        assertVolume(VolumeStatus.State.READY, "Its replica's worker is restarting.");

        engine.seed.status(
                CoreKinds.NODE,
                "c",
                new NodeStatus(NodeStatus.State.READY, engine.clock.instant(), "", "1", List.of()));
        engine.pass(Duration.ofSeconds(40));

        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"b, c", "c, b"})
    void aMigrationSparesTheWorkerOfTheReplicaIfAnotherFits(String replica, String other) {
        createGuest("", Optional.of(new VolumeSpec.Replication(replica, 5)));
        Supplier<String> target = () ->
                new MigrationChecks(resources(), resources().require(GuestKinds.WORKER_INSTANCE, "vm")).target("");
        assertThat(target.get()).isEqualTo(other);

        drain(other);

        assertThat(target.get()).isEqualTo(replica);
    }

    @Test
    void aReplicaOnADrainedWorkerIsPointedOutWithoutAnEvent() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        replicatedTo("c");
        drain("c");
        assertVolume(VolumeStatus.State.READY, "out of service");
        assertThat(findings()).isEmpty();
    }
}
