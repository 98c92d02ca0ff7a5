package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.instances.ProtectionView;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.ReportedState;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover never does more harm than the outage. Worker "a" is lost, and "c" keeps the replicas. */
final class FailoverSafetyTest extends PlacementFixture {

    private void replicate(String volume, Instant dataFrom, Optional<Long> recentStart) {
        put(
                ObservedVolume.REPLICA_PREFIX + volume,
                new ObservedVolume(
                        "c",
                        volume + "-r0",
                        1,
                        ReportedState.ACTIVE,
                        "",
                        false,
                        Optional.of(dataFrom),
                        recentStart,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private void createReplicatedMachine(int everyMinutes) {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", everyMinutes)));
        replicate("root", engine.clock.instant(), Optional.empty());
    }

    private void change(UnaryOperator<WorkerInstanceSpec> change) {
        engine.seed.change(GuestKinds.WORKER_INSTANCE, "vm", change);
        engine.settle();
    }

    private void loseWorker() {
        lost.put("a", engine.clock.nanos());
        engine.pass(Duration.ofSeconds(30));
    }

    private InstanceStatus status() {
        return resources().require(GuestKinds.INSTANCE, "vm").status().orElseThrow();
    }

    private ProtectionView protection() {
        return ProtectionView.of(resources().require(GuestKinds.WORKER_INSTANCE, "vm"), resources());
    }

    private List<String> alarms() {
        return Stream.of("instance_blocked", "volume_blocked")
                .flatMap(type -> CurrentFindings.of(engine, type).stream())
                .toList();
    }

    /** Loses the worker. An empty reason expects a failover, which the instance's protection must have predicted. */
    private void assertOutcomeOfLoss(String reasonToWait) {
        assertThat(protection().failsOver()).as(protection().summary()).isEqualTo(reasonToWait.isEmpty());
        loseWorker();
        if (reasonToWait.isEmpty()) {
            assertThat(status().node()).as(status().why()).isNotEqualTo("a");
        } else {
            assertThat(status().node()).isEqualTo("a");
            assertThat(status().why()).contains(reasonToWait);
            assertThat(alarms()).anyMatch(alarm -> alarm.contains(reasonToWait));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # volume at   | VOLUME on its own disk | waits for a restart | disposable | why it waits
            ''            | ''                     | ''                  | false      | only copy of its own disk
            ''            | ''                     | ''                  | true       | ''
            /db           | /db/data               | ''                  | false      | VOLUME /db/data
            /db           | /db/data               | ''                  | true       | ''
            /db/data      | ''                     | volumes             | false      | only copy of its own disk
            /db/data      | ''                     | ''                  | false      | ''
            """)
    void aContainerWaitsForTheOnlyCopyOfItsData(
            String mount, String declared, String pending, boolean disposable, String why) {
        createReplicatedMachine(5);
        engine.seed.create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        List<VolumeMount> mounts = mount.isEmpty() ? List.of() : List.of(new VolumeMount("root", mount));
        change(old -> old.withImage("web")
                .with(old.options()
                        .with()
                        .machine(Optional.empty())
                        .volumes(mounts)
                        .disposableDisk(disposable)
                        .build()));
        put(
                ObservedInstance.row("vm"),
                new ObservedInstance("a", ReportedState.ACTIVE, "")
                        .withDeclaredPaths(declared.isEmpty() ? List.of() : List.of(declared))
                        .withApplied(Optional.of(new InstanceStatus.Applied(1, List.of(pending), List.of()))));

        assertOutcomeOfLoss(why);
    }

    @ParameterizedTest
    @CsvSource({"same moment, ''", "44 s later, another moment", "shared pool, another moment"})
    void volumesFailOverOnlyToOneMoment(String second, String why) {
        createReplicatedMachine(15);
        Instant first = engine.clock.instant();
        boolean shared = second.equals("shared pool");
        engine.seed
                .create("nas", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nas", List.of("a", "c")))
                .create(
                        "log",
                        VolumeSpec.of(GIBIBYTE, shared ? "nas" : "", new VolumeSpec.Origin("a", "", "log-0"))
                                .withReplication(Optional.of(new VolumeSpec.Replication("c", 15))
                                        .filter(_ -> !shared))
                                .attachedTo("vm"));
        change(old -> old.with(old.options()
                .withVolumes(List.of(new VolumeMount("root", VolumeMount.ROOT), new VolumeMount("log", "")))));
        engine.pass(Duration.ofSeconds(44));
        replicate("log", second.equals("same moment") ? first : engine.clock.instant(), Optional.empty());

        assertOutcomeOfLoss(why);
    }

    @Test
    void aRestartOfTheReplicasWorkerBeforeTheLossDelaysNothing() {
        createReplicatedMachine(15);
        replicate("root", engine.clock.instant(), Optional.of(7L));

        assertOutcomeOfLoss("");
    }

    /** No controller runs while the cluster is off, so the clock moves without a pass. */
    @ParameterizedTest
    @CsvSource({"1, ''", "60, lacks up to 62 min"})
    void afterANightWithoutPowerOnlyTheWritesBeforeItCount(int replicaMinutes, String why) {
        createReplicatedMachine(15);
        Instant dataFrom = engine.clock.instant();
        engine.pass(Duration.ofMinutes(replicaMinutes));
        lost.put("a", engine.clock.nanos());
        engine.clock.advance(Duration.ofHours(8));
        replicate("root", dataFrom, Optional.of(7L));
        engine.pass(Duration.ofMinutes(9));

        assertThat(status().node()).isEqualTo("a");
        assertThat(status().why()).contains(why.isEmpty() ? "may still be booting" : why);
        replicate("root", dataFrom, Optional.empty());
        assertThat(status().node()).isEqualTo(why.isEmpty() ? "c" : "a");
    }

    @Test
    void aStoredContactThatIsOutOfDateHidesNoWrites() {
        createReplicatedMachine(1);
        String row = "o/volume-contact/root";
        byte[] old = engine.store.view().get(row).orElseThrow().value();
        engine.pass(Duration.ofMinutes(10));
        lost.put("a", engine.clock.nanos());
        engine.pass(Duration.ofSeconds(4));
        engine.seed.commit(new TransactionBuilder(engine.store.view()).put(row, old));

        engine.pass(Duration.ofSeconds(30));

        assertThat(status().node()).isEqualTo("a");
        assertThat(status().why()).contains("lacks up to 11 min");
    }

    @Test
    void theFirstMessageOfALateWorkerCausesNoFailover() {
        createReplicatedMachine(15);
        Instant dataFrom = engine.clock.instant();
        lost.put("a", engine.clock.nanos());
        engine.clock.advance(Duration.ofMinutes(1));
        replicate("root", dataFrom, Optional.of(7L));
        engine.pass(Duration.ofMinutes(1));

        returning.add("a");
        engine.pass(Duration.ofSeconds(10));

        assertThat(status().node()).isEqualTo("a");
    }
}
