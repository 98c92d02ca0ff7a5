package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.instances.HostFolderRules;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.guests.volumes.VolumeEndpoints;
import dev.covey.master.guests.volumes.VolumeSettings;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Creates, takes over and changes the volumes that a project's file names. It never deletes one. Used once. */
record ProjectVolumes(ProjectTarget target, ChangeSequence changes) {

    private static final long MAX_DEFAULT_BYTES = 10L << 30;
    private static final long GIBIBYTE = 1L << 30;
    private static final int DEFAULT_VOLUMES_PER_DISK = 8;

    /** Returns the volumes of the project with this id by their keys, with those that Covey has given its services. */
    static Map<String, PlacedVolume> all(Resources resources, String id, ProjectSpec project) {
        Map<String, PlacedVolume> all = new TreeMap<>();
        project.volumes()
                .forEach((key, owned) -> resources
                        .get(GuestKinds.VOLUME, owned.id())
                        .ifPresent(volume -> all.put(key, PlacedVolume.of(resources, volume))));
        String prefix = AutomaticMounts.ownerIn(id, "");
        AutomaticMounts.declared(resources, owner -> owner.startsWith(prefix))
                .filter(volume -> !volume.spec().inTrash() && !project.owns(volume.id()))
                .forEach(volume -> {
                    VolumeSpec.DeclaredBy by = volume.spec().declaredBy().orElseThrow();
                    all.putIfAbsent(
                            ProjectDefinitions.DECLARED_VOLUME + by.owner().substring(prefix.length()) + by.path(),
                            volume);
                });
        all.values().removeIf(volume -> volume.spec().inTrash());
        return all;
    }

    /** A key with another name is another volume. */
    static String identity(VolumeDefinition volume) {
        return volume.key() + " " + volume.name();
    }

    /** Gives the project each volume of its definition. */
    void prepare() {
        long defaultBytes = defaultBytes();
        for (VolumeDefinition volume : target.definition().volumes()) {
            DeploySteps.about("Volume '%s'".formatted(volume.key()), () -> {
                if (volume.external()) {
                    requireUsable(volume);
                } else {
                    existing(volume)
                            .or(() -> adopt(volume))
                            .ifPresentOrElse(found -> update(volume, found), () -> create(volume, defaultBytes));
                }
            });
        }
    }

    private void requireUsable(VolumeDefinition volume) {
        var found = changes.resources()
                .named(GuestKinds.VOLUME, volume.name())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_volume",
                        "It is external, and does not exist. Create it with 'covey volume create %s'."
                                .formatted(volume.name())));
        if (ProjectDefinitions.writesTo(target.definition(), volume.key())) {
            requireNotForeign(found);
        }
    }

    private Optional<String> otherOwner(Resource<?, ?> volume) {
        return ProjectSpec.owning(changes.resources(), volume.id())
                .filter(project -> !project.id().equals(target.id()))
                .map(Resource::name);
    }

    private void requireNotForeign(Resource<?, ?> volume) {
        otherOwner(volume).ifPresent(project -> {
            throw CommandPreconditions.conflict(
                    "owned_by_project",
                    "'%s' belongs to project '%s'. Another project can only read it."
                            .formatted(volume.name(), project));
        });
    }

    /** A volume that only happens to have the derived name stays with whatever uses it. */
    private Optional<Resource<VolumeSpec, VolumeStatus>> existing(VolumeDefinition volume) {
        Resources resources = changes.resources();
        boolean renamed = target.previous().stream()
                .flatMap(old -> old.volumes().stream())
                .anyMatch(old -> old.key().equals(volume.key()) && !old.name().equals(volume.name()));
        Optional<String> earlier = ProjectVersion.list(resources.view(), target.id()).stream()
                .flatMap(version -> Stream.ofNullable(version.volumes().get(identity(volume))))
                .findFirst();
        Optional<String> owned = Optional.ofNullable(
                        target.owned(resources).volumes().get(volume.key()))
                .map(OwnedVolume::id)
                .filter(_ -> !renamed || volume.name().isEmpty());
        Optional<PlacedVolume> known = earlier.or(() -> owned)
                .flatMap(id -> TrashedVolumes.available(resources, id))
                .filter(found -> otherOwner(found.resource()).isEmpty()
                        && (!found.spec().inTrash() || target.repeats().isPresent()));
        if (known.isPresent()) {
            TrashedVolumes.takeOut(changes, known.get());
            return resources.get(GuestKinds.VOLUME, known.get().id());
        }
        var named = resources.named(GuestKinds.VOLUME, nameOf(target.name(), volume));
        if (!volume.name().isEmpty()) {
            named.ifPresent(this::requireNotForeign);
            return named;
        }
        return named.filter(found -> ProjectSpec.owning(resources, found.id()).isEmpty()
                && (found.spec().declaredBy().isEmpty() || TrashedProjects.isOrphan(resources, found.spec()))
                && !isUsedElsewhere(found));
    }

    /**
     * A new volume at the place of an automatic one is that volume under another name, so its data stays where it is.
     */
    private Optional<Resource<VolumeSpec, VolumeStatus>> adopt(VolumeDefinition volume) {
        Resources resources = changes.resources();
        Set<String> named = target.definition().volumes().stream()
                .flatMap(each ->
                        Stream.ofNullable(target.owned(resources).volumes().get(each.key())))
                .map(OwnedVolume::id)
                .collect(Collectors.toSet());
        Optional<Resource<VolumeSpec, VolumeStatus>> automatic = target.definition().services().stream()
                .flatMap(service -> service.volumes().stream()
                        .filter(mount -> mount.volume().equals(volume.key())
                                && volume.seed().isEmpty())
                        .flatMap(mount -> automaticAt(service.name(), mount.path()).stream()))
                .filter(id -> !named.contains(id))
                .findFirst()
                .flatMap(id -> resources.get(GuestKinds.VOLUME, id));
        automatic.ifPresent(found -> requireInPool(volume, found));
        automatic
                .filter(found -> !found.name().equals(nameOf(target.name(), volume)))
                .ifPresent(found -> changes.write(builder -> builder.update(
                        found,
                        found.meta()
                                .named(changes.freeName(GuestKinds.VOLUME, nameOf(target.name(), volume)))
                                .next(),
                        found.spec())));
        return automatic.map(found -> resources.require(GuestKinds.VOLUME, found.id()));
    }

    private void requireInPool(VolumeDefinition volume, Resource<VolumeSpec, VolumeStatus> automatic) {
        String pool = volume.settings().path("pool").asString("");
        if (!pool.isEmpty()
                && !changes.resources()
                        .find(GuestKinds.POOL, pool)
                        .id()
                        .equals(automatic.spec().pool())) {
            throw CommandPreconditions.conflict(
                    "other_pool",
                    "The data at its path is in volume '%s', which cannot move to pool '%s'. Leave out the pool."
                            .formatted(automatic.name(), pool));
        }
    }

    private Optional<String> automaticAt(String service, String path) {
        Resources resources = changes.resources();
        return target.existing(resources, service)
                .flatMap(found -> found.spec().definition().member().onWorker())
                .flatMap(template -> template.options().mountAt(path))
                .filter(VolumeMount::automatic)
                .map(VolumeMount::volume)
                .or(() -> Optional.ofNullable(all(resources, target.id(), target.owned(resources))
                                .get(ProjectDefinitions.DECLARED_VOLUME + service + path))
                        .map(PlacedVolume::id));
    }

    private boolean isUsedElsewhere(Resource<VolumeSpec, VolumeStatus> volume) {
        ProjectSpec owned = target.owned(changes.resources());
        return changes.resources().list(ElasticKinds.ELASTIC_CLUSTER).stream()
                .filter(cluster -> !owned.owns(cluster.id()))
                .flatMap(cluster -> cluster.spec().definition().member().onWorker().stream())
                .anyMatch(template -> template.mounts(volume.id()));
    }

    /** Returns the name that a project wants for a volume. */
    static String nameOf(String project, VolumeDefinition volume) {
        String local = volume.key().matches("[./].*")
                ? ("folder-" + volume.key().replaceAll("^[./]+", "").replace('/', '-')).replaceFirst("-$", "")
                : volume.key().replace(ProjectDefinitions.DECLARED_VOLUME, "");
        return volume.name().isEmpty() ? project + "-" + local : volume.name();
    }

    private void create(VolumeDefinition volume, long defaultBytes) {
        Optional<Resource<ImageSpec, NoStatus>> seed = Optional.of(volume.seed())
                .filter(digest -> !digest.isEmpty())
                .map(digest -> target.upload(changes.resources(), digest));
        long forSeed = seed.map(image -> 2 * image.spec().bytes() + VolumeSpec.MIN_FILE_SYSTEM_BYTES)
                .orElse(0L);
        ObjectNode request = canGrow() ? Json.object() : Json.object().put("bytes", Math.max(defaultBytes, forSeed));
        target.definition().services().stream()
                .filter(service -> service.volumes().stream()
                        .anyMatch(mount -> mount.volume().equals(volume.key())))
                .flatMap(service -> ProjectDefinitions.sharers(target.definition(), service).stream())
                .flatMap(service -> workerWithFolders(service).stream())
                .findFirst()
                .ifPresent(worker -> request.put("node", worker));
        request.setAll(FieldTypes.convert(volume.settings(), VolumeSettings.class));
        request.put("name", changes.freeName(GuestKinds.VOLUME, nameOf(target.name(), volume)));
        own(
                volume,
                new OwnedVolume(
                        changes.add(VolumeEndpoints.declare().command("create", WriteRequest.of("", request))),
                        seed.map(Resource::id).orElse("")));
    }

    /** Returns the worker that a new service needs for its host folders. Whatever shares its volumes must follow. */
    private Optional<String> workerWithFolders(ServiceDefinition service) {
        return Optional.of(ProjectDefinitions.hostFolders(service))
                .filter(folders -> !folders.isEmpty()
                        && target.existing(changes.resources(), service.name()).isEmpty())
                .map(folders -> new HostFolderRules(changes.resources(), folders).worker(""));
    }

    /**
     * A volume that the key stood for before leaves the project with its data. The version that named it still finds
     * it.
     */
    private void own(VolumeDefinition volume, OwnedVolume next) {
        changes.updateProject(target.id(), project -> {
            Map<String, OwnedVolume> all = new TreeMap<>(project.volumes());
            all.entrySet()
                    .removeIf(each -> each.getValue().id().equals(next.id())
                            && target.definition().volumes().stream()
                                    .noneMatch(other -> other.key().equals(each.getKey())));
            all.put(volume.key(), next);
            return project.withVolumes(all);
        });
    }

    /** A volume keeps its size unless the definition has a larger one, and it keeps where it was created. */
    private void update(VolumeDefinition volume, Resource<VolumeSpec, VolumeStatus> found) {
        // Until a volume is on a worker, it follows its folder.
        boolean isNew = !volume.seed().isEmpty()
                && !PlacedVolume.of(changes.resources(), found).location().provisioned();
        own(
                volume,
                target.owned(changes.resources()).volumes().values().stream()
                        .filter(each -> !isNew && each.id().equals(found.id()))
                        .findFirst()
                        .orElseGet(() -> new OwnedVolume(
                                found.id(),
                                volume.seed().isEmpty()
                                        ? ""
                                        : target.upload(changes.resources(), volume.seed())
                                                .id())));
        ObjectNode patch = Json.object();
        target.previous().stream()
                .flatMap(old -> old.volumes().stream())
                .filter(old -> old.key().equals(volume.key()))
                .forEach(old -> old.settings().propertyNames().forEach(patch::putNull));
        patch.setAll(FieldTypes.convert(volume.settings(), VolumeSettings.class));
        patch.remove(List.of("name", "node", "pool", "image"));
        long least = VolumeRoom.leastBytes(changes.resources(), PlacedVolume.of(changes.resources(), found));
        if (patch.path("bytes").isNull() ? !canGrow() : patch.path("bytes").asLong(Long.MAX_VALUE) < least) {
            patch.remove("bytes");
        }
        if (!patch.isEmpty()) {
            changes.add(VolumeEndpoints.declare().command("update", WriteRequest.of(found.id(), patch)));
        }
    }

    private boolean canGrow() {
        return FeatureLevel.isKnownToReach(changes.resources().view(), 3);
    }

    /**
     * Returns the size of a volume that cannot grow until the upgrade is final ({@link UnsizedVolumeController}). Covey
     * reserves all of it. So small servers get small volumes, and the new ones together take at most half of the room
     * on one worker.
     */
    private long defaultBytes() {
        Resources resources = changes.resources();
        WorkerInventory workers = new WorkerInventory(resources, _ -> false);
        List<String> open = resources.view().ids(CoreKinds.NODE).stream()
                .filter(workers::isOpen)
                .toList();
        long disk = open.stream()
                .flatMap(node -> ObservedNode.of(resources.view(), node).capacity().stream())
                .mapToLong(ObservedNode.Capacity::diskBytes)
                .max()
                .orElse(Long.MAX_VALUE);
        long count = target.definition().volumes().stream()
                .filter(volume ->
                        !volume.external() && !target.owned(resources).volumes().containsKey(volume.key()))
                .count();
        long room =
                open.stream().mapToLong(workers::freeDiskBytes).max().orElse(Long.MAX_VALUE) / 2 / Math.max(1, count);
        long bytes = Math.min(Math.clamp(disk / DEFAULT_VOLUMES_PER_DISK, GIBIBYTE, MAX_DEFAULT_BYTES), room);
        return bytes >= GIBIBYTE
                ? bytes - bytes % GIBIBYTE
                : Math.max(VolumeSpec.MIN_FILE_SYSTEM_BYTES, bytes - bytes % VolumeSpec.ALIGNMENT);
    }
}
