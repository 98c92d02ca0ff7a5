package dev.covey.master.guests;

import dev.covey.master.guests.backups.RepositoryEndpoints.RepositoryView;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.EnumNames;

/**
 * Adds instances, volumes and their backups to a page of Prometheus metrics. There may be thousands of these resources,
 * so each has a time series only for its current state. The label that identifies a resource is {@code name}, because
 * Prometheus sets {@code instance} itself.
 */
record GuestCollector(MetricsPage page, ViewContext views) {
    void collect() {
        views.resources().list(GuestKinds.INSTANCE).forEach(this::instance);
        views.resources().list(GuestKinds.VOLUME).stream()
                .filter(volume -> !volume.spec().inTrash())
                .forEach(this::volume);
        for (var repository : views.resources().list(GuestKinds.REPOSITORY)) {
            RepositoryView view = RepositoryView.of(repository, repository.spec(), views);
            repository(repository.name(), "backup", view.error());
            repository(repository.name(), "verify", view.verifyError());
        }
    }

    private void instance(Resource<InstanceSpec, InstanceStatus> instance) {
        InstanceStatus status = instance.status().orElse(new InstanceStatus(InstanceStatus.State.PENDING, "", ""));
        String[] name = {"name", instance.name()};
        page.state("covey_instances", "Containers, virtual machines and cloud servers.", status.state());
        String[] state = {
            "name", instance.name(),
            "node", views.name(CoreKinds.NODE, status.node()),
            "state", EnumNames.of(status.state())
        };
        page.add("covey_instance_state", "Current state and node of an instance.", 1, state);
        views.metrics()
                .latest(status.node())
                .flatMap(sample -> sample.instance(instance.id()))
                .ifPresent(load -> {
                    page.add(
                            "covey_instance_cpu_usage_ratio",
                            "Share of an instance's processors in use.",
                            load.cpu(),
                            name);
                    page.add(
                            "covey_instance_memory_used_bytes",
                            "Memory that an instance uses.",
                            load.memoryUsedBytes(),
                            name);
                });
    }

    private void volume(Resource<VolumeSpec, VolumeStatus> volume) {
        String[] name = {"name", volume.name()};
        var state = volume.status().map(VolumeStatus::state).orElse(VolumeStatus.State.PENDING);
        page.add(
                "covey_volume_state",
                "Current state of a volume.",
                1,
                "name",
                volume.name(),
                "state",
                EnumNames.of(state));
        page.add(
                "covey_volume_size_bytes",
                "Size of a volume.",
                volume.spec().fixedBytes().orElse(volume.spec().bytes()),
                name);
        volume.status().flatMap(VolumeStatus::space).ifPresent(space -> {
            page.add("covey_volume_used_bytes", "What a volume holds, without its snapshots.", space.usedBytes(), name);
            page.add(
                    "covey_volume_max_bytes",
                    "What a volume can reach: its size, or what its pools allow if it grows by itself.",
                    space.maxBytes(),
                    name);
        });
        volume.spec()
                .replication()
                .ifPresent(replication -> page.add(
                        "covey_volume_replication_interval_seconds",
                        "Time between two replications of a volume.",
                        replication.intervalSeconds(),
                        name));
        volume.status()
                .flatMap(VolumeStatus::replica)
                .flatMap(VolumeStatus.Replica::dataFrom)
                .ifPresent(at -> page.add(
                        "covey_volume_replica_timestamp_seconds",
                        "When the data in a volume's replica was current.",
                        at.getEpochSecond(),
                        name));
    }

    private void repository(String name, String action, String error) {
        page.flag(
                "covey_backup_repository_failed",
                "Whether the last backup of instances to a repository, or its last verification, failed.",
                !error.isEmpty(),
                "name",
                name,
                "action",
                action);
    }
}
