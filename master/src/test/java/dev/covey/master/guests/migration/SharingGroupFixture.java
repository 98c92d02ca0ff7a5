package dev.covey.master.guests.migration;

import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.ReportedState;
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
import java.util.stream.Stream;

/** "app" and "db" share the volume "files" on worker "a", and "db" also has "rows". Worker "c" keeps the replicas. */
abstract class SharingGroupFixture extends PlacementFixture {
    static final List<String> VOLUMES = List.of("files", "rows");

    void createGroup(String pool) {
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

    void createContainer(String id, List<String> volumes) {
        engine.seed.create(id, container(InstanceClass.SINGLETON, 16L << 20, volumes));
        put(ObservedInstance.row(id), new ObservedInstance("a", ReportedState.ACTIVE, ""));
    }

    static WorkerInstanceSpec container(InstanceClass kind, long memoryBytes, List<String> volumes) {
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
                "",
                List.of());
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

    void replicate(List<String> volumes) {
        Optional<Instant> now = Optional.of(engine.clock.instant());
        volumes.forEach(volume -> put(
                ObservedVolume.REPLICA_PREFIX + volume,
                new ObservedVolume("c", volume + "-r0", 1, ReportedState.ACTIVE, "", false, now)));
    }

    void change(String id, UnaryOperator<WorkerInstanceSpec> change) {
        engine.seed.change(GuestKinds.WORKER_INSTANCE, id, change);
        engine.settle();
    }

    void stop(String id) {
        change(id, spec -> spec.running(false));
        put(ObservedInstance.row(id), new ObservedInstance("a", ReportedState.STOPPED, ""));
    }

    void loseWorker() {
        lost.put("a", engine.clock.nanos());
        engine.pass(Duration.ofSeconds(30));
    }

    InstanceStatus status(String id) {
        return resources().require(GuestKinds.INSTANCE, id).status().orElseThrow();
    }

    /** Returns the workers that have any of the instances or volumes. */
    Set<String> workers() {
        return Stream.concat(
                        resources().stream(GuestKinds.INSTANCE)
                                .map(each -> status(each.id()).node()),
                        VOLUMES.stream()
                                .map(each -> PlacedVolume.find(resources(), each)
                                        .location()
                                        .node()))
                .collect(Collectors.toSet());
    }
}
