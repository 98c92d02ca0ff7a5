package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.model.Epoch;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MigrationItem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class InstanceReconcilerTest extends ReconcilerFixture {

    @Test
    void anInstanceIsCreatedOnceItsImageArrivesAndFollowsTheDesiredState() {
        want(item(true));
        assertThat(step()).isEqualTo("preparing");
        engine.delivered = true;
        assertThat(step()).isEqualTo("active");
        assertThat(engine.runs()).isTrue();
        want(item(false));
        assertThat(step()).isEqualTo("stopped");
        assertThat(engine.runs()).isFalse();
        want(item(true));
        assertThat(step()).isEqualTo("active");
    }

    @Test
    void aRestoredClusterStartsAndStopsANewerVersionButDoesNotReplaceIt() {
        engine.delivered = true;
        engine.newer = Optional.of(
                item(true).getInstance().toBuilder().setImage("newer").build());
        want(item(true));
        step();
        assertThat(step()).isEqualTo("active");

        assertThat(engine.updated.getImage()).isEqualTo("newer");
        assertThat(engine.images).containsExactly("newer");
        assertThat(report.current().getItems(0).getWhy()).contains("keeps its newer version");
        want(item(false));
        assertThat(step()).isEqualTo("stopped");
    }

    @Test
    void aRestartStopsTheInstanceFirstAndIsRefusedForAStoppedOne() throws InstanceException {
        engine.delivered = true;
        want(item(true));
        step();
        restarts.onRequested(this::step);
        restarts.restart("a");
        assertThat(engine.stops).isEqualTo(1);
        assertThat(engine.runs()).isTrue();
        assertThat(step()).isEqualTo("active");
        want(item(false));
        step();
        assertThatThrownBy(() -> restarts.restart("a")).hasMessageContaining("Start it");
    }

    @Test
    void anInstanceOverItsDiskQuotaIsStoppedTemporarily() {
        engine.delivered = true;
        Item item = item(true);
        want(item.toBuilder()
                .setInstance(item.getInstance().toBuilder().setDiskBytes(5_000_000))
                .build());
        step();
        engine.written = 5_000_000;
        disks.step(now);
        assertThat(step()).isEqualTo("active");
        engine.written = 7_000_000;
        disks.step(now);
        assertThat(step()).isEqualTo("failed");
        assertThat(engine.runs()).isFalse();
        assertThat(report.current().getItems(0).getWhy()).contains("wrote 7 MB", "allows 5 MB");
        assertThat(step()).as("to make room in it").isEqualTo("active");
    }

    @Test
    void aBlockOutlastsARebootAndEndsWithAStop() {
        engine.delivered = true;
        want(item(true));
        step();
        blocks().add("instance/a", "It took the disk.");
        assertThat(step()).isEqualTo("failed");
        startAgent("next boot");
        assertThat(step()).isEqualTo("failed");
        assertThat(engine.runs()).isFalse();
        assertThat(report.current().getItems(0).getWhy()).startsWith("It took the disk.");

        want(item(false));
        step();
        want(item(true));
        assertThat(step()).isEqualTo("active");
    }

    @Test
    void aCrashingInstanceIsRestartedWithBackoff() {
        engine.delivered = true;
        want(item(true));
        step();
        int starts = 0;
        for (int i = 0; i < 300; i++) {
            engine.containers.put("a", new InstanceEngine.Container("c", false, 7));
            boolean _ = step().equals("failed");
            starts += engine.runs() ? 1 : 0;
        }
        assertThat(starts).isBetween(5, 30);
        engine.containers.put("a", new InstanceEngine.Container("c", false, 7));
        step(Duration.ofMinutes(2));
        assertThat(engine.runs()).as("it is never given up").isTrue();
    }

    @Test
    void anUnassignedInstanceIsDeletedOnlyAfterAGracePeriodWhileConnected() {
        engine.delivered = true;
        want(item(true));
        step();
        inTouch = false;
        want();
        for (int i = 0; i < 100; i++) {
            step();
        }
        assertThat(engine.containers).as("nobody has said it").containsKey("a");
        inTouch = true;
        step();
        want(item(true));
        step();
        want();
        step();
        step();
        assertThat(engine.containers).as("the list may be on its way").containsKey("a");
        for (int i = 0; i < 6; i++) {
            step();
        }
        assertThat(engine.containers).isEmpty();
        step();
        assertThat(engine.images).isEmpty();
    }

    @Test
    void aDeletedContainerWithAShutdownTimeoutIsStoppedBeforeItIsRemoved() {
        engine.delivered = true;
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setShutdownSeconds(30);
        want(item.build());
        step();
        want();
        for (int i = 0; i < 8; i++) {
            step();
        }
        assertThat(engine.containers).isEmpty();
        assertThat(engine.stops).isEqualTo(1);
    }

    @Test
    void whatRunsOnceIsMarkedFromItsStartOnAndNeverStartedAgain() {
        engine.delivered = true;
        engine.portTaken = true;
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setRestartPolicy("once");
        want(item.build());
        assertThat(step()).isEqualTo("unstartable");
        engine.portTaken = false;
        assertThat(step()).isEqualTo("active");
        assertThat(marks.hasExited("a")).as("what a new agent would find").isTrue();
        assertThat(step()).isEqualTo("active");
        engine.containers.put("a", new InstanceEngine.Container("c", false, 3));
        assertThat(step()).isEqualTo("stopped");
        assertThat(step(Duration.ofMinutes(5))).isEqualTo("stopped");
        assertThat(report.current().getItems(0).getExit().getCode()).isEqualTo(3);
    }

    @Test
    void anInstanceUnknownToARestoredClusterIsKeptWithAWarning() {
        engine.delivered = true;
        want(item(true));
        step();
        assertThat(desired.acceptEpoch(new Epoch(2, 1))).isTrue();
        step(); // the new epoch is known before what it wants
        want();
        for (int i = 0; i < 20; i++) {
            step();
        }
        assertThat(engine.containers).containsKey("a");
        assertThat(report.current().getWarningsList()).anyMatch(w -> w.contains("covey-a"));
        want(item(true));
        step();
        want();
        for (int i = 0; i < 20; i++) {
            step();
        }
        assertThat(engine.containers).as("named again, and then deleted").isEmpty();
    }

    @Test
    void aDisposableInstanceUnknownToARestoredClusterIsDeleted() {
        Item.Builder member = item(true).toBuilder();
        member.getInstanceBuilder().setDisposable(true);
        engine.delivered = true;
        want(member.build());
        step();

        assertThat(desired.acceptEpoch(new Epoch(2, 1))).isTrue();
        want();
        for (int i = 0; i < 8; i++) {
            step();
        }

        assertThat(engine.containers).isEmpty();
        assertThat(report.current().getWarningsList()).isEmpty();
    }

    @Test
    void aDiskSurvivesARestoredClusterThatAbandonsItsCompletedMigration() {
        engine.delivered = true;
        want(item(true));
        step();
        InstanceItem copying = item(true).getInstance().toBuilder()
                .setMigration(MigrationItem.newBuilder().setNumber(1).setPhase(MigrationItem.Phase.COPYING))
                .build();

        assertThat(desired.acceptEpoch(new Epoch(2, 1))).isTrue();
        want(Item.newBuilder().setKey("migration/a").setInstance(copying).build());
        step();
        want();
        for (int i = 0; i < 20; i++) {
            step();
        }

        assertThat(engine.containers).containsKey("a");
        assertThat(report.current().getFoundDisksList()).containsExactly("a");
    }

    @Test
    void anInstanceThatIsKnownOnlyFromTheDiskIsDeletedIfTheClusterWasNeverRestored() throws IOException {
        var history = new AssignmentHistory(MasterAddressBook.TextStorage.file(directory.resolve("history")));
        history.recordAssigned(Set.of("a"), 0);

        assertThat(history.wasDeleted("a", 0))
                .as("before a master has answered")
                .isFalse();
        assertThat(history.wasDeleted("a", 1)).isTrue();
        assertThat(history.wasDeleted("a", 2)).as("after a restore").isFalse();
        assertThat(history.wasDeleted("b", 1)).as("never assigned").isFalse();
    }

    @Test
    void anAssignmentWithAnErrorLeavesTheInstanceRunning() {
        engine.delivered = true;
        want(item(true));
        step();
        want(Item.newBuilder()
                .setKey("instance/a")
                .setInstance(InstanceItem.newBuilder().setId("a").setError("No key."))
                .build());
        for (int i = 0; i < 20; i++) {
            step();
        }
        assertThat(engine.runs()).isTrue();
        assertThat(report.current().getItems(0).getWhy()).isEqualTo("No key.");
    }

    @Test
    void onlyAnInstanceThatNeverRanIsUnstartable() {
        engine.delivered = true;
        engine.portTaken = true;
        want(item(true));
        assertThat(step()).isEqualTo("unstartable");
        assertThat(step()).isEqualTo("unstartable");
        engine.portTaken = false;
        assertThat(step(Duration.ofMinutes(1))).isEqualTo("active");
        engine.portTaken = true;
        engine.stop("a", 0);
        assertThat(step(Duration.ofMinutes(1))).isEqualTo("failed");
        assertThat(step(Duration.ofMinutes(1))).as("it has data now").isEqualTo("failed");
    }

    private static Item migrating(long number, MigrationItem.Phase phase) {
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder()
                .setMigration(MigrationItem.newBuilder().setNumber(number).setPhase(phase));
        return item.build();
    }

    @Test
    void aSourceThatHasHandedOverStartsNothingUntilTheMigrationIsAborted() throws InstanceException {
        engine.delivered = true;
        engine.containers.put("a", new InstanceEngine.Container("c", false, 0));
        marks.set(migrating(2, MigrationItem.Phase.COPYING).getInstance(), InstanceMarks.Mark.SENT);
        // The first is what an agent may find on its disk after a crash.
        for (Item undecided :
                List.of(migrating(1, MigrationItem.Phase.ENDED), migrating(2, MigrationItem.Phase.COPYING))) {
            want(undecided);
            step();
            assertThat(engine.runs()).isFalse();
        }
        want(migrating(2, MigrationItem.Phase.ENDED));
        assertThat(step()).isEqualTo("active");
        assertThat(engine.runs()).isTrue();
    }

    @Test
    void aTargetThatHasRefusedNeverStartsTheInstance() throws InstanceException {
        Item switched = migrating(1, MigrationItem.Phase.SWITCHED);
        engine.delivered = true;
        engine.portTaken = true;
        engine.create(switched.getInstance());
        marks.set(switched.getInstance(), InstanceMarks.Mark.RECEIVED);
        want(switched);
        assertThat(step()).isEqualTo("refused");
        engine.portTaken = false;
        assertThat(step(Duration.ofMinutes(5))).isEqualTo("refused");
        assertThat(engine.runs()).isFalse();
    }

    @Test
    void aTargetThatHasNotDecidedDoesNotEndTheMigration() throws InstanceException {
        Item switched = migrating(1, MigrationItem.Phase.SWITCHED);
        engine.create(switched.getInstance());
        marks.set(switched.getInstance(), InstanceMarks.Mark.RECEIVED);
        want(switched);
        engine.error = "Podman is ill.";
        assertThat(step()).isEqualTo("failed");
        assertThat(report.current().getItems(0).hasMigration()).isFalse();
        engine.error = "";
        assertThat(step()).isEqualTo("active");
        assertThat(report.current().getItems(0).getMigration().getNumber()).isOne();
    }

    @Test
    void onFailureRestartsOnlyAfterAFailure() throws InstanceException {
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setRestartPolicy("onFailure");
        engine.delivered = true;
        want(item.build());
        step();
        engine.containers.put("a", new InstanceEngine.Container("c", false, 7));
        assertThat(step()).isEqualTo("failed");
        assertThat(step()).isEqualTo("active");
        engine.containers.put("a", new InstanceEngine.Container("c", false, 0));
        assertThat(step()).isEqualTo("stopped");
        assertThat(step(Duration.ofHours(1))).isEqualTo("stopped");
        restarts.onRequested(this::step);
        restarts.restart("a");
        assertThat(engine.runs()).isTrue();
    }

    @Test
    void aRecoveryStartsAnInstanceFromTheDiskThatItHadHandedOver() throws InstanceException {
        engine.delivered = true;
        engine.containers.put("a", new InstanceEngine.Container("c", false, 0));
        marks.set(migrating(2, MigrationItem.Phase.COPYING).getInstance(), InstanceMarks.Mark.SENT);
        Item.Builder sought = item(true).toBuilder();
        sought.getInstanceBuilder().setNeedsExistingDisk(true);
        want(sought.build());
        step();
        assertThat(report.current().getMissingDisksList()).containsExactly("a");

        want(item(true));

        assertThat(step()).isEqualTo("active");
    }

    @Test
    void anEngineFailureIsReportedOnTheInstance() {
        want(item(true));
        engine.error = "Podman is ill.";
        assertThat(step()).isEqualTo("failed");
        assertThat(report.current().getItems(0).getWhy()).isEqualTo("Podman is ill.");
    }

    @Test
    void aSingletonRunsOnlyWhileMastersConfirmIt() {
        engine.delivered = true;
        want(singleton());
        assertThat(step()).isEqualTo("waiting");
        assertThat(engine.runs()).isFalse();
        assertThat(confirm(LEASE).getSingletonsList()).containsExactly("a");
        assertThat(step()).isEqualTo("active");
        assertThat(watchdog.tied).containsEntry("a", "c");
        engine.stop("a", 0); // as the watchdog does
        assertThat(step(LEASE)).isEqualTo("waiting");
        confirm(LEASE);
        assertThat(step()).isEqualTo("active");
    }

    @Test
    void aWorkerShortensItsLeasesBeforeItAsksForAShorterOne() {
        engine.delivered = true;
        want(singleton());
        step();
        Duration duringRestart = Duration.ofMinutes(5);
        confirm(duringRestart);
        confirm(LEASE);

        assertThat(confirm(duringRestart).getLeaseMillis()).isEqualTo(LEASE.toMillis());
        assertThat(watchdog.leaseDeadlines())
                .as("although a late answer grants more")
                .containsEntry("a", now + LEASE.toNanos());
    }

    @Test
    void aWorkerPromisesNoShorterLeaseThanItsWatchdogEnforces() {
        engine.delivered = true;
        want(singleton());
        step();
        Duration duringRestart = Duration.ofMinutes(5);
        confirm(duringRestart);
        confirm(LEASE);
        watchdog.broken = true;

        assertThat(confirm(LEASE).getLeaseMillis()).isEqualTo(duringRestart.toMillis());
        watchdog.broken = false;
        assertThat(confirm(LEASE).getLeaseMillis()).isEqualTo(LEASE.toMillis());
    }

    @Test
    void aRenewalGivesNoLeaseToASingletonThatHasNone() {
        engine.delivered = true;
        want(singleton());
        step();
        leases.confirmed(
                HeartbeatSeen.newBuilder()
                        .addRenewals("a")
                        .setLeaseMillis(LEASE.toMillis())
                        .build(),
                now);

        assertThat(step()).isEqualTo("waiting");
    }

    @Test
    void noSingletonRunsWithoutAWatchdog() {
        engine.delivered = true;
        want(singleton());
        step();
        confirm(LEASE);
        assertThat(step()).isEqualTo("active");
        watchdog.broken = true;
        assertThat(step()).isEqualTo("failed");
        assertThat(engine.runs()).isFalse();
    }

    @Test
    void aRunningContainerIsNotRestartedWhenNewMastersAddLimits() {
        InstanceEngine.Container old = new InstanceEngine.Container("of-the-previous-version", true, 0);
        engine.containers.put("a", old);
        Item item = item(true);
        want(item.toBuilder()
                .setInstance(item.getInstance().toBuilder().setMaxProcesses(9))
                .build());
        assertThat(step()).isEqualTo("active");
        assertThat(engine.containers).containsEntry("a", old);
    }

    @Test
    void instancesThatAreDeletedDuringAPassAreNotCreated() {
        engine.images.add("i");
        want(IntStream.range(0, 300)
                .mapToObj(number -> Item.newBuilder()
                        .setKey("instance/" + number)
                        .setInstance(item(true).getInstance().toBuilder().setId(String.valueOf(number)))
                        .build())
                .toArray(Item[]::new));
        engine.afterCreation = this::want;

        step();

        assertThat(engine.containers).hasSize(1);
    }

    @Test
    void theImageOfAFailoverIsKeptReadyOnlyWhileItIsAssigned() {
        var standby = new StandbyImages(desired, engine, engine);
        want(Item.newBuilder()
                .setKey("standby/a")
                .setStandbyImage(InstanceItem.newBuilder().setImage("db"))
                .build());
        assertThat(standby.step(now)).as("while it is downloaded").isEqualTo(Duration.ofSeconds(1));
        engine.delivered = true;
        standby.step(now);
        step();
        assertThat(engine.images).containsExactly("db");

        want();
        step();

        assertThat(engine.images).isEmpty();
    }
}
