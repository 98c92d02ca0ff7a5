package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.instances.AcceptFailover;
import dev.covey.master.guests.instances.InstanceWorkload;
import dev.covey.master.guests.instances.ProtectionView;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Containers that share a volume fail over together or not at all. "app" and "db" share the volume "files", and "db"
 * also has "rows". Worker "a" is lost, and "c" keeps the replicas.
 */
final class SharingGroupFailoverTest extends PlacementFixture {
    private static final List<String> VOLUMES = List.of("files", "rows");

    private void createGroup(String pool) {
        engine.seed
                .create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true))
                .create("nas", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nas", List.of("a", "b", "c")));
        for (String volume : VOLUMES) {
            engine.seed.create(
                    volume,
                    VolumeSpec.of(GIBIBYTE, pool, new VolumeSpec.Origin("a", "", volume + "-0"))
                            .withReplication(Optional.of(new VolumeSpec.Replication("c", 1))
                                    .filter(_ -> pool.isEmpty())));
            put(
                    ObservedVolume.PREFIX + volume,
                    new ObservedVolume("a", volume + "-0", 1, ReportedState.ACTIVE, "", true, Optional.empty()));
        }
        createContainer("app", List.of("files"));
        createContainer("db", VOLUMES);
        replicate(VOLUMES);
    }

    private void createContainer(String id, List<String> volumes) {
        engine.seed.create(id, container(InstanceClass.SINGLETON, 16L << 20, volumes));
        put(ObservedInstance.row(id), new ObservedInstance("a", ReportedState.ACTIVE, ""));
    }

    private static WorkerInstanceSpec container(InstanceClass kind, long memoryBytes, List<String> volumes) {
        var options = new InstanceOptions(
                Optional.of(new FlavorSpec(100, memoryBytes, 0)),
                InstanceOptions.RestartPolicy.ALWAYS,
                0,
                0,
                0,
                volumes.stream()
                        .map(volume -> new VolumeMount(volume, "/" + volume))
                        .toList(),
                "",
                Optional.empty(),
                List.of(),
                false,
                false,
                List.of(),
                "");
        return new WorkerInstanceSpec(
                "web",
                "",
                true,
                List.of(),
                Map.of(),
                List.of(),
                InstanceSpec.Placement.NONE,
                kind,
                Optional.empty(),
                LaunchSettings.NONE,
                options);
    }

    private void replicate(List<String> volumes) {
        Optional<Instant> now = Optional.of(engine.clock.instant());
        volumes.forEach(volume -> put(
                ObservedVolume.REPLICA_PREFIX + volume,
                new ObservedVolume("c", volume + "-r0", 1, ReportedState.ACTIVE, "", false, now)));
    }

    private void change(String id, UnaryOperator<WorkerInstanceSpec> change) {
        engine.seed.change(GuestKinds.WORKER_INSTANCE, id, change);
        engine.settle();
    }

    private void stop(String id) {
        change(id, spec -> spec.running(false));
        put(ObservedInstance.row(id), new ObservedInstance("a", ReportedState.STOPPED, ""));
    }

    private void loseWorker() {
        lost.put("a", engine.clock.nanos());
        engine.pass(Duration.ofSeconds(30));
    }

    private InstanceStatus status(String id) {
        return resources().require(GuestKinds.INSTANCE, id).status().orElseThrow();
    }

    /** Returns the workers that have any of the instances or volumes. */
    private Set<String> workers() {
        return Stream.concat(
                        resources().stream(GuestKinds.INSTANCE)
                                .map(each -> status(each.id()).node()),
                        VOLUMES.stream()
                                .map(each -> PlacedVolume.find(resources(), each)
                                        .location()
                                        .node()))
                .collect(Collectors.toSet());
    }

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
    void aDrainSaysThatAllStayAndStartsNoMigration() {
        createGroup("");

        drain("a");
        engine.pass(Duration.ofMinutes(2));

        assertThat(InstanceWorkload.SINGLETON_SHARING_VOLUMES.namesOn(resources(), "a"))
                .containsExactly("app", "db");
        assertThat(resources().list(CoreKinds.OPERATION)).isEmpty();
        assertThat(workers()).containsExactly("a");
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
