package dev.covey.master.guests.instances;

import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeGrowth;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules that keep a container on its newest data. The volume at a {@code VOLUME} of its image stays mounted,
 * whatever later settings say, until a user mounts another one there.
 */
public final class AutomaticMounts {
    private AutomaticMounts() {}

    /** Returns the {@link VolumeSpec.DeclaredBy#owner} of the volumes of the service with this id. */
    public static String ownerOf(Resources resources, String service) {
        return ProjectSpec.owning(resources, service).stream()
                .flatMap(project -> project.spec().services().entrySet().stream()
                        .filter(each -> each.getValue().equals(service))
                        .map(each -> ownerIn(project.id(), each.getKey())))
                .findFirst()
                .orElse(service);
    }

    /** The same for the service with this name in the project with this id. An empty name gives the prefix of all. */
    public static String ownerIn(String project, String service) {
        return project + "/" + service;
    }

    /** Returns the name that Covey wants for the volume at a path of an instance or a service. */
    public static String nameOf(String user, String path) {
        return DisplayNames.prefix(user, 36) + "-" + DisplayNames.prefix(path.replaceFirst(".*/", ""), 18);
    }

    /** Returns the id of the project in an owner; empty for a service that is in none. */
    public static Optional<String> projectOf(String owner) {
        return Optional.of(owner.indexOf('/')).filter(slash -> slash > 0).map(slash -> owner.substring(0, slash));
    }

    /** Returns the volumes whose owner matches, with those in the trash, newest first. */
    public static Stream<PlacedVolume> declared(Resources resources, Predicate<String> owner) {
        return resources.list(GuestKinds.VOLUME).stream()
                .filter(volume -> volume.spec()
                        .declaredBy()
                        .filter(by -> owner.test(by.owner()))
                        .isPresent())
                .sorted(Comparator.comparing((Resource<VolumeSpec, VolumeStatus> volume) ->
                                volume.meta().createdAt())
                        .reversed())
                .flatMap(volume -> TrashedVolumes.available(resources, volume.id()).stream());
    }

    /** Returns an instance or a template with one more volume. */
    public static WorkerInstanceSpec adding(WorkerInstanceSpec spec, VolumeMount mount) {
        return spec.mounting(Stream.concat(spec.options().volumes().stream(), Stream.of(mount))
                .toList());
    }

    /** Returns an instance or a template with only the volumes that its settings name. */
    public static WorkerInstanceSpec named(WorkerInstanceSpec spec) {
        return spec.mounting(spec.options().volumes().stream()
                .filter(mount -> !mount.automatic())
                .toList());
    }

    /**
     * Returns a template with an automatic mount, unless it has something else at that path, or that volume at another.
     */
    public static WorkerInstanceSpec keeping(WorkerInstanceSpec next, String volume, String path) {
        boolean taken = next.mounts(volume)
                || next.options().mountAt(path).isPresent()
                || next.options().files().stream()
                        .anyMatch(files -> files.path().equals(path))
                || next.setting().process().tmpfs().stream().anyMatch(tmpfs -> tmpfs.split(":", 2)[0].equals(path));
        return taken || !next.canShareVolumes() ? next : adding(next, VolumeMount.automatic(volume, path));
    }

    /**
     * Returns the next template of the service with this id, with the volumes that have the data of the present one.
     */
    public static WorkerInstanceSpec carry(
            Resources resources, String service, WorkerInstanceSpec present, WorkerInstanceSpec next) {
        List<String> paths = Stream.concat(
                        Stream.of(present, next)
                                .flatMap(spec -> spec.options().volumes().stream())
                                .filter(VolumeMount::automatic)
                                .map(VolumeMount::path),
                        reports(resources, service).flatMap(report -> report.imageVolumes().stream()))
                .toList();
        WorkerInstanceSpec result = named(next);
        for (VolumeMount mount : present.options().volumes()) {
            if (!mount.readOnly() && paths.stream().anyMatch(path -> VolumeMount.isWithin(mount.path(), path))) {
                result = keeping(result, mount.volume(), mount.path());
            }
        }
        for (VolumeMount mount : next.options().volumes()) {
            if (mount.automatic()
                    && resources
                            .get(GuestKinds.VOLUME, mount.volume())
                            .filter(volume -> !volume.spec().inTrash())
                            .isPresent()) {
                result = keeping(result, mount.volume(), mount.path());
            }
        }
        return result;
    }

    /** Returns what workers report of the instance of the stateful service with this id. */
    public static Stream<ObservedInstance> reports(Resources resources, String service) {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(each -> each.spec().updatesInPlace()
                        && each.spec().owner().orElseThrow().cluster().equals(service))
                .flatMap(member -> ObservedInstance.of(resources.view(), member.id()).stream());
    }

    /**
     * Plans to mount a volume where an automatic one is, and returns the id of the one to mount. A new volume only
     * gives its name and settings to the automatic one, so nothing is copied. One that has data takes its place.
     *
     * @param user id of the instance or the service
     */
    public static String succeed(CommandSequence changes, String user, VolumeMount automatic, String wanted) {
        Resources resources = changes.resources();
        PlacedVolume old = PlacedVolume.find(resources, automatic.volume());
        PlacedVolume next = PlacedVolume.findLive(resources, wanted);
        if (old.id().equals(next.id())) {
            return old.id();
        }
        if (!next.spec().holdsData()
                && next.mounters(resources).findAny().isEmpty()
                && ProjectSpec.owning(resources, next.id()).isEmpty()) {
            FieldChecks.require(
                    next.spec().pool().equals(old.spec().pool()),
                    "volumes",
                    "cannot give %s a new volume in another pool, because its data is in volume '%s'."
                            .formatted(automatic.path(), old.name()));
            VolumeSpec merged = old.spec()
                    .with()
                    .bytes(Math.max(old.spec().bytes(), next.spec().bytes()))
                    .growth(Optional.of(new VolumeGrowth(next.spec().fixedBytes())))
                    .replication(next.spec().replication().or(old.spec()::replication))
                    .build();
            changes.write(builder -> builder.delete(next.resource()));
            changes.write(builder -> builder.update(
                    old.resource(),
                    old.resource()
                            .meta()
                            .named(next.name())
                            .labelled(next.resource().meta().labels())
                            .next(),
                    merged));
            return old.id();
        }
        if (old.mounters(resources).allMatch(other -> other.id().equals(user))
                && ProjectSpec.owning(resources, old.id()).isEmpty()) {
            changes.write(builder -> {
                TrashBin bin = TrashBin.of(changes.context(), builder, old.resource(), TrashSpec.TrashCause.REPLACED);
                TrashedVolumes.put(bin, old, old.spec().attachedTo("").withDeclaredBy(Optional.empty()));
                bin.close();
            });
        }
        return next.id();
    }

    /** Returns a sentence if the end of a service's instance destroys data that could not move into volumes. */
    public static Optional<String> lossOfUnmovedData(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return ObservedInstance.of(resources.view(), instance.id())
                .filter(_ -> instance.spec().updatesInPlace())
                .map(ObservedInstance::unmovedPaths)
                .filter(paths -> !paths.isEmpty())
                .map(paths -> "The data of instance '%s' at %s is erased, because it is in no volume."
                        .formatted(instance.name(), String.join(", ", paths)));
    }

    /** Refuses to end a service's instance whose data is about to move into volumes, which the trash can keep. */
    public static void requireMoved(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        Optional<ObservedInstance> report = ObservedInstance.of(resources.view(), instance.id())
                .filter(_ -> lossOfUnmovedData(resources, instance).isPresent());
        if (report.isPresent()) {
            FeatureLevel.of(resources.view())
                    .require(3, "Keeping the data of instance '%s' in the trash".formatted(instance.name()));
        }
        if (report.flatMap(ObservedInstance::declaredBytes).isPresent()) {
            throw CommandPreconditions.conflict(
                    "data_moving",
                    "The data of instance '%s' has yet to move into a volume, which the trash can keep. Let the instance start, and try again."
                            .formatted(instance.name()));
        }
    }
}
