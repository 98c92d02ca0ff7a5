package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.instances.AcceptFailover;
import dev.covey.master.guests.instances.ProtectionView;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.trash.TrashedGuestData;
import dev.covey.master.platform.trash.TrashView;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Containers that share a volume fail over together or not at all, when worker "a" is lost. */
final class SharingGroupFailoverTest extends SharingGroupFixture {
    private boolean promisesFailover(String id) {
        return ProtectionView.of(resources().require(GuestKinds.WORKER_INSTANCE, id), resources())
                .failsOver();
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "'', app", "'', db", "nas, ''", "nas, app"})
    void allMoveToOneWorker(String pool, String stopped) {
        createGroup(pool);
        if (!stopped.isEmpty()) {
            stop(stopped);
        }
        assertThat(List.of("app", "db")).allMatch(this::promisesFailover);

        loseWorker();

        assertThat(workers()).as(status("app").why()).containsExactly(pool.isEmpty() ? "c" : "b");
        assertThat(resources().list(GuestKinds.VOLUME))
                .as("with the old copies")
                .hasSize(pool.isEmpty() ? 4 : 2);
    }

    @ParameterizedTest
    @CsvSource({
        "keep, is not a singleton",
        "pinned, is pinned",
        "own data, together with instance 'db'",
        "no replica, without its volumes",
        "broken engine, without a working Podman",
        "later replica, another moment"
    })
    void oneMemberHoldsAllBack(String db, String why) {
        createGroup("");
        switch (db) {
            case "keep" -> change("db", _ -> container(InstanceClass.KEEP, GIBIBYTE, VOLUMES));
            case "pinned" -> change("db", spec -> spec.with(new InstanceSpec.Placement("a", "", "", "", "")));
            case "own data" ->
                put(
                        ObservedInstance.row("db"),
                        new ObservedInstance("a", ReportedState.ACTIVE, "").withDeclaredPaths(List.of("/db")));
            case "no replica" ->
                engine.seed.change(GuestKinds.VOLUME, "rows", spec -> spec.withReplication(Optional.empty()));
            case "broken engine" ->
                put(
                        ObservedNode.row("c"),
                        ObservedNode.NONE.withCapacity(Optional.of(new ObservedNode.Capacity(
                                4000,
                                8 * GIBIBYTE,
                                100 * GIBIBYTE,
                                false,
                                true,
                                false,
                                "",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()))));
            default -> {
                engine.pass(Duration.ofSeconds(10));
                replicate(List.of("rows"));
            }
        }
        assertThat(List.of("app", "db")).noneMatch(this::promisesFailover);

        loseWorker();

        assertThat(workers()).containsExactly("a");
        assertThat(status("app").why()).contains(why);
    }

    @Test
    void whatAFailoverLeavesOnALostWorkerShowsItsSizeInTheTrash() {
        createGroup("");
        for (String id : VOLUMES) {
            put(
                    ObservedVolume.PREFIX + id,
                    new ObservedVolume(
                            "a",
                            id + "-0",
                            1,
                            ReportedState.ACTIVE,
                            "",
                            true,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(new ObservedVolume.Usage(GIBIBYTE / 2, Optional.empty(), Optional.empty())),
                            Optional.empty()));
        }

        loseWorker();

        assertThat(resources().stream(CoreKinds.TRASH).flatMap(entry -> TrashedGuestData.describe(entry, resources())))
                .extracting(TrashView.TrashedDataView::bytes)
                .containsExactly(GIBIBYTE / 2, GIBIBYTE / 2);
    }

    @Test
    void containersThatCannotStartAfterTheirFailoverGoBackOnce() {
        failOverAndReport(ReportedState.UNSTARTABLE);
        assertThat(workers()).as("without a replica").containsExactly("c");

        replicateBack(engine.clock.instant().minus(Duration.ofHours(1)));
        assertThat(workers()).as("with an old replica").containsExactly("c");

        replicateBack(engine.clock.instant());
        assertThat(workers()).containsExactly("a");

        report("a", ReportedState.UNSTARTABLE, ReportedState.UNSTARTABLE);
        for (int i = 0; i < 3; i++) {
            engine.pass(Duration.ofMinutes(25));
            replicateBack(engine.clock.instant());
            assertThat(workers()).containsExactly("a");
        }
    }

    @Test
    void aMemberThatRunsAfterTheFailoverKeepsTheOthersThere() {
        failOverAndReport(ReportedState.ACTIVE);
        replicateBack(engine.clock.instant());

        assertThat(workers()).containsExactly("c");
        assertThat(status("db").state()).isEqualTo(InstanceStatus.State.FAILED);
    }

    private void failOverAndReport(ReportedState app) {
        createGroup("");
        loseWorker();
        lost.clear();
        report("c", app, ReportedState.UNSTARTABLE);
        engine.pass(Duration.ofMinutes(1));
    }

    private void report(String node, ReportedState app, ReportedState db) {
        put(ObservedInstance.row("app"), new ObservedInstance(node, app, ""));
        put(ObservedInstance.row("db"), new ObservedInstance(node, db, ""));
    }

    private void replicateBack(Instant dataFrom) {
        for (String id : VOLUMES) {
            PlacedVolume volume = PlacedVolume.find(resources(), id);
            put(
                    ObservedVolume.REPLICA_PREFIX + id,
                    new ObservedVolume(
                            volume.replicaNode().orElseThrow(),
                            volume.replicaCopy(),
                            1,
                            ReportedState.ACTIVE,
                            "",
                            false,
                            Optional.of(dataFrom)));
        }
        engine.pass(Duration.ofMinutes(1));
    }

    @Test
    void theTargetNeedsRoomForAll() {
        createGroup("");
        change("app", _ -> container(InstanceClass.SINGLETON, 5 * GIBIBYTE, List.of("files")));
        change("db", _ -> container(InstanceClass.SINGLETON, 5 * GIBIBYTE, VOLUMES));

        loseWorker();

        assertThat(workers()).containsExactly("a");
        assertThat(status("db").why()).contains("10240 MiB of free memory");
    }

    @Test
    void aStoppedMemberDoesNotHideTheWritesOfAnother() {
        createGroup("");
        stop("app");
        replicate(VOLUMES);
        engine.pass(Duration.ofMinutes(10));

        loseWorker();

        assertThat(workers()).containsExactly("a");
        assertThat(status("db").why()).contains("volume 'files' lacks up to 11 min");

        engine.seed.commit(new AcceptFailover("app").plan(commandContext()).builder());
        engine.settle();
        assertThat(workers()).containsExactly("c");
    }

    @Test
    void aGroupMayNeedSeveralTransactions() {
        createGroup("");
        IntStream.range(0, 60).forEach(number -> createContainer("cron" + number, List.of("files")));

        loseWorker();

        assertThat(workers()).containsExactly("c");
    }

    /** The masters have failed between two transactions, and the old worker is back. */
    @Test
    void aMemberThatWasLeftBehindNeverRunsOnTheOldWorker() {
        createGroup("");
        loseWorker();
        lost.clear();
        engine.seed.status(GuestKinds.INSTANCE, "db", new InstanceStatus(InstanceStatus.State.UNREACHABLE, "a", ""));

        put(ObservedInstance.row("db"), new ObservedInstance("a", ReportedState.WAITING, ""));

        assertThat(status("db").state()).isEqualTo(InstanceStatus.State.MOVING);
        engine.pass(Duration.ofSeconds(30));
        assertThat(workers()).containsExactly("c");
    }
}
