package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.guests.watchdog.FakeWatchdog;
import dev.covey.agent.guests.watchdog.SingletonLeases;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.OomKillLog;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.model.Epoch;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.AbsenceKind;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.ExitReport;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MigrationItem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InstanceReconcilerTest {

    private static final Duration LEASE = Duration.ofSeconds(20);

    private final FakeInstanceEngine engine = new FakeInstanceEngine();
    private final DesiredState desired = new DesiredState();
    private final StatusReporter report = new StatusReporter();
    private final RestartRequests restarts = new RestartRequests();
    private long now;
    private final FakeWatchdog watchdog = new FakeWatchdog();
    private final SingletonLeases leases = new SingletonLeases(() -> now, watchdog);
    private final DiskQuotaEnforcer disks = new DiskQuotaEnforcer(desired, engine);
    private final FakeClock clock = new FakeClock();
    private final OomKillLog oomKills = new OomKillLog(clock);
    private boolean inTouch = true;
    private InstanceMarks marks;
    private InstanceReconciler reconciler;

    @BeforeEach
    void begin(@TempDir Path directory) {
        assertThat(desired.acceptEpoch(new Epoch(1, 1))).isTrue();
        marks = new InstanceMarks(MasterAddressBook.TextStorage.file(directory.resolve("marks")));
        reconciler = new InstanceReconciler(
                desired,
                new InstanceReconciler.Dependencies(
                        engine,
                        engine,
                        Capacity::getDefaultInstance,
                        () -> inTouch,
                        restarts,
                        leases,
                        new InstanceLoadSampler(new ControlGroups(directory), Clock.system()),
                        disks,
                        new ExitInspector(oomKills, () -> now / 1_000_000),
                        marks,
                        new BootSequence(),
                        () -> {},
                        Runnable::run),
                report,
                MasterAddressBook.TextStorage.file(directory.resolve("instances")));
    }

    private void want(Item... items) {
        Map<String, Item> all = new HashMap<>();
        SetHash hash = SetHash.EMPTY;
        for (Item item : items) {
            all.put(item.getKey(), item);
            hash = hash.xor(SetHash.of(item));
        }
        assertThat(desired.replace(all, hash)).isTrue();
    }

    private static Item singleton() {
        Item item = item(true);
        return item.toBuilder()
                .setInstance(item.getInstance().toBuilder().setSingleton(true))
                .build();
    }

    private static Item item(boolean running) {
        return Item.newBuilder()
                .setKey("instance/a")
                .setInstance(InstanceItem.newBuilder()
                        .setId("a")
                        .setName("a")
                        .setImage("i")
                        .setRunning(running))
                .build();
    }

    private String step(Duration later) {
        now += later.toNanos();
        reconciler.step(now);
        List<ItemStatus> items = report.current().getItemsList();
        return items.isEmpty() ? "" : items.getFirst().getState().name().toLowerCase(Locale.ROOT);
    }

    private String step() {
        return step(Duration.ofSeconds(2));
    }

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
        assertThat(report.current().getItems(0).getWhy()).isNotNull();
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
    void anInstanceThatIsKnownOnlyFromTheDiskIsDeletedIfTheClusterWasNeverRestored(@TempDir Path directory)
            throws IOException {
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

    private String end(InstanceEngine.Container how) {
        engine.containers.put("a", how);
        assertThat(step()).isEqualTo("failed");
        String why = report.current().getItems(0).getWhy();
        assertThat(step(Duration.ofMinutes(2))).isEqualTo("active");
        ExitReport exit = report.current().getItems(0).getExit();
        assertThat(why).startsWith(exit.getMessage());
        return exit.getReason() + ": " + exit.getMessage();
    }

    @Test
    void anExitIsReportedWithItsReasonAndStaysAfterTheRestart() {
        String id = "c".repeat(64);
        String kill =
                "6,9,8,-;oom-kill:constraint=CONSTRAINT_%s,nodemask=(null),cpuset=x,mems_allowed=0,task_memcg=/libpod_parent/libpod-%s,task=sh,pid=7,uid=0";
        InstanceEngine.Container killed = new InstanceEngine.Container(id, false, 137);
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setMemoryBytes(64 << 20);
        engine.delivered = true;
        want(item.build());
        step();
        assertThat(report.current().getItems(0).hasExit()).isFalse();

        assertThat(end(new InstanceEngine.Container(id, false, 7))).isEqualTo("EXITED: It exited (exit code 7).");
        oomKills.add(kill.formatted("MEMCG", id));
        assertThat(end(killed)).startsWith("OUT_OF_MEMORY").endsWith("limit of 64 MiB (exit code 137).");
        assertThat(end(killed)).isEqualTo("SIGNAL: It was killed by SIGKILL (exit code 137).");
        oomKills.add(kill.formatted("NONE", id));
        assertThat(end(killed)).contains("its worker ran out of memory");
        oomKills.add(kill.formatted("MEMCG", id));
        clock.advance(Duration.ofMinutes(1));
        assertThat(end(killed)).as("it had survived that kill").startsWith("SIGNAL");
    }

    @Test
    void anExitWhileNoAgentRanIsReported() {
        engine.delivered = true;
        engine.containers.put("a", new InstanceEngine.Container("c", false, 139));
        want(item(true));
        assertThat(step()).isEqualTo("active");
        assertThat(report.current().getItems(0).getExit().getMessage()).contains("SIGSEGV");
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

    /** The application handles the watchdog's signal, and exits with code 0 after the masters are back. */
    @ParameterizedTest
    @ValueSource(strings = {"", "onFailure", "never"})
    void aStopByTheWatchdogIsReportedAsSuchAndIsNoExitToTheRestartPolicy(String policy) {
        engine.delivered = true;
        want(singleton().toBuilder()
                .setInstance(singleton().getInstance().toBuilder().setRestartPolicy(policy))
                .build());
        step();
        confirm(LEASE);
        assertThat(step()).isEqualTo("active");

        now += LEASE.toNanos();
        confirm(LEASE);
        engine.stop("a", 0);

        assertThat(step()).isEqualTo("active");
        assertThat(report.current().getItems(0).getExit().getReason()).isEqualTo("LEASE_EXPIRED");
        assertThat(report.current().getItems(0).getExit().hasCode()).isFalse();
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
    void nothingStartsAgainOnAMachineThatShutsDown() {
        engine.delivered = true;
        want(item(true));
        assertThat(step()).isEqualTo("active");

        report.announce(AbsenceKind.EVACUATION);
        assertThat(step()).isEqualTo("active");
        engine.stop("a", 0);

        assertThat(step()).isEqualTo("stopped");
        assertThat(report.current().getItems(0).getExit().getReason()).isEqualTo("WORKER_SHUTDOWN");
    }

    /** Sends a heartbeat, which it returns, and has a master grant and offer a lease of this length. */
    private Heartbeat confirm(Duration lease) {
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder();
        long sentAt = leases.request(heartbeat);
        leases.confirmed(
                HeartbeatSeen.newBuilder()
                        .addSingletons("a")
                        .setLeaseMillis(lease.toMillis())
                        .setOfferedLeaseMillis(lease.toMillis())
                        .build(),
                sentAt);
        return heartbeat.build();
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
}
