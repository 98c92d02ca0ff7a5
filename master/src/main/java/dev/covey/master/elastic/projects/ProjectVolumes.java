package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.guests.volumes.VolumeEndpoints;
import dev.covey.master.guests.volumes.VolumeSettings;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** Creates, takes over and changes the volumes of a project. It never deletes one. Used once. */
record ProjectVolumes(ProjectTarget target, ChangeSequence changes) {

    private static final long MAX_DEFAULT_BYTES = 10L << 30;
    private static final long GIBIBYTE = 1L << 30;
    private static final int DEFAULT_VOLUMES_PER_DISK = 8;

    /** Gives the project each volume of its definition. */
    void prepare() {
        long defaultBytes = defaultBytes();
        for (VolumeDefinition volume : target.definition().volumes()) {
            DeploySteps.about("Volume '%s'".formatted(volume.key()), () -> {
                if (volume.external()) {
                    requireUsable(volume);
                } else {
                    existing(volume)
                            .ifPresentOrElse(found -> update(volume, found), () -> create(volume, defaultBytes));
                }
            });
        }
    }

    private void requireUsable(VolumeDefinition volume) {
        boolean written = target.definition().services().stream()
                .flatMap(service -> service.volumes().stream())
                .anyMatch(mount -> mount.volume().equals(volume.key()) && !mount.readOnly());
        var found = changes.resources()
                .named(GuestKinds.VOLUME, volume.name())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_volume",
                        "It is external, and does not exist. Create it with 'covey volume create %s --size 10G'."
                                .formatted(volume.name())));
        if (written) {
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
        Optional<Resource<VolumeSpec, VolumeStatus>> owned = Optional.ofNullable(
                        target.owned(resources).volumes().get(volume.key()))
                .flatMap(each -> resources.get(GuestKinds.VOLUME, each.id()));
        boolean renamed = !volume.name().isEmpty()
                && target.previous().stream()
                        .flatMap(old -> old.volumes().stream())
                        .anyMatch(old ->
                                old.key().equals(volume.key()) && !old.name().equals(volume.name()));
        if (owned.isPresent() && !renamed) {
            return owned;
        }
        var named = resources.named(GuestKinds.VOLUME, nameOf(target.name(), volume));
        if (!volume.name().isEmpty()) {
            named.ifPresent(this::requireNotForeign);
            return named;
        }
        return KeptVolumes.find(resources, target.name(), volume.key())
                .or(() -> named)
                .filter(found -> ProjectSpec.owning(resources, found.id()).isEmpty() && !isUsedElsewhere(found));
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
                : volume.key().replace(ProjectImages.DECLARED_VOLUME, "");
        return volume.name().isEmpty() ? project + "-" + local : volume.name();
    }

    private void create(VolumeDefinition volume, long defaultBytes) {
        Optional<Resource<ImageSpec, NoStatus>> seed = Optional.of(volume.seed())
                .filter(digest -> !digest.isEmpty())
                .map(digest -> target.upload(changes.resources(), digest));
        long forSeed = seed.map(image -> 2 * image.spec().bytes() + VolumeSpec.MIN_FILE_SYSTEM_BYTES)
                .orElse(0L);
        ObjectNode request = Json.object().put("bytes", Math.max(defaultBytes, forSeed));
        request.setAll(FieldTypes.convert(volume.settings(), VolumeSettings.class));
        request.put("name", changes.freeName(GuestKinds.VOLUME, nameOf(target.name(), volume)));
        own(
                volume,
                new OwnedVolume(
                        changes.add(VolumeEndpoints.declare().command("create", WriteRequest.of("", request))),
                        seed.map(Resource::id).orElse("")));
    }

    /** A volume that the key stood for before stays in the project, under a key that no file has. */
    private void own(VolumeDefinition volume, OwnedVolume next) {
        changes.updateProject(target.id(), project -> {
            Map<String, OwnedVolume> all = new TreeMap<>(project.volumes());
            all.entrySet()
                    .removeIf(each -> each.getKey().startsWith("former:")
                            && each.getValue().id().equals(next.id()));
            Optional.ofNullable(all.put(volume.key(), next))
                    .filter(old ->
                            !old.id().equals(next.id()) && changes.resources().exists(GuestKinds.VOLUME, old.id()))
                    .ifPresent(old -> all.put("former:" + old.id(), old));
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
        if (patch.path("bytes").isNull()
                || patch.path("bytes").asLong(Long.MAX_VALUE) <= found.spec().bytes()) {
            patch.remove("bytes");
        }
        if (!patch.isEmpty()) {
            changes.add(VolumeEndpoints.declare().command("update", WriteRequest.of(found.id(), patch)));
        }
    }

    /**
     * A Compose file gives no sizes, and Covey reserves a volume's whole size. So small servers get small volumes, and
     * the new ones together take at most half of the room on one worker.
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
