package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.projects.ProjectBundle.SavedPart;
import dev.covey.master.elastic.projects.ProjectBundle.SavedVolume;
import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.ArchiveRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides a project's data into the parts of a backup. The volumes on one worker are one part, from one moment. A
 * service with data outside volumes is a part by itself, like the backup of an instance.
 */
final class ProjectParts {
    private ProjectParts() {}

    /** Returns the parts of the backup with this id. */
    static List<SavedPart> of(ProjectTarget target, Resources resources, String id) {
        Map<String, String> keys = new LinkedHashMap<>();
        target.definition()
                .volumes()
                .forEach(volume -> keys.put(target.volumeId(resources, volume.key()), volume.key()));
        ProjectVolumes.all(resources, target.id(), target.owned(resources))
                .forEach((key, volume) -> keys.putIfAbsent(volume.id(), key));
        // A volume that stays at a VOLUME without a name in the file must return there.
        target.owned(resources)
                .services()
                .keySet()
                .forEach(name -> automaticMounts(resources, target, name)
                        .forEach(mount -> keys.put(mount.getValue(), mount.getKey())));
        Function<PlacedVolume, SavedVolume> saved = volume -> new SavedVolume(
                keys.getOrDefault(volume.id(), volume.name()), volume.spec().bytes(), volume.copiedGrowth());
        Set<String> done = new HashSet<>();
        List<SavedPart> parts = new ArrayList<>();
        target.owned(resources)
                .services()
                .forEach((name, service) -> ProjectPlan.members(resources, service)
                        .filter(_ -> !ProjectPlan.pathsOutsideVolumes(resources, service)
                                .isEmpty())
                        .forEach(member -> {
                            List<PlacedVolume> volumes = PlacedVolume.attachedTo(resources, member.spec());
                            volumes.forEach(volume -> done.add(volume.id()));
                            parts.add(new SavedPart(
                                    BackupOwners.partId(id, parts.size()),
                                    member.status().orElseThrow().node(),
                                    name,
                                    volumes.stream().map(saved).toList()));
                        }));
        Map<String, List<PlacedVolume>> byWorker = keys.keySet().stream()
                .filter(volume -> !done.contains(volume))
                .flatMap(volume -> resources.get(GuestKinds.VOLUME, volume).stream())
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> volume.location().provisioned())
                .collect(Collectors.groupingBy(volume -> volume.location().node(), TreeMap::new, Collectors.toList()));
        byWorker.forEach((node, volumes) -> inGroups(resources, volumes)
                .forEach(some -> parts.add(new SavedPart(
                        BackupOwners.partId(id, parts.size()),
                        node,
                        "",
                        some.stream().map(saved).toList()))));
        return parts;
    }

    /** A snapshot has a limited number of volumes. If there are more, those of one instance stay together. */
    private static Collection<List<PlacedVolume>> inGroups(Resources resources, List<PlacedVolume> volumes) {
        return volumes.size() <= InstanceOptions.MAX_VOLUMES
                ? List.of(volumes)
                : volumes.stream()
                        .collect(Collectors.groupingBy(
                                volume -> volume.users(resources).stream()
                                        .map(Resource::id)
                                        .findFirst()
                                        .orElse(volume.id()),
                                TreeMap::new,
                                Collectors.toList()))
                        .values();
    }

    /** Returns the request that has a worker read a part. Its manifest is for people who restore it by hand. */
    static ArchiveTransfer.End source(Resources resources, ProjectTarget target, SavedPart part, StoreSealer seals) {
        if (!part.service().isEmpty()) {
            String service =
                    target.existing(resources, part.service()).map(Resource::id).orElse("");
            var member = ProjectPlan.members(resources, service)
                    .findFirst()
                    .orElseThrow(() -> ProjectOperations.failed(
                            "backup_failed", "Service '%s' has no instance.".formatted(part.service())));
            return InstanceManifest.source(resources, member.id(), seals);
        }

        var source = ArchiveRequest.InstanceSource.newBuilder()
                .setManifest(Json.text(part))
                .setSparse(true);
        for (SavedVolume volume : part.volumes()) {
            boolean defined = target.definition().volumes().stream()
                    .anyMatch(each -> each.key().equals(volume.key()));
            source.addVolumes(
                            defined ? target.volumeId(resources, volume.key()) : idOf(resources, target, volume.key()))
                    .addSizes(volume.bytes());
        }
        return new ArchiveTransfer.End(
                part.node(), ArchiveRequest.newBuilder().setInstance(source).build());
    }

    private static String idOf(Resources resources, ProjectTarget target, String key) {
        return target.owned(resources).services().keySet().stream()
                .flatMap(name -> automaticMounts(resources, target, name))
                .filter(mount -> mount.getKey().equals(key))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(
                        () -> Objects.requireNonNull(ProjectVolumes.all(resources, target.id(), target.owned(resources))
                                        .get(key))
                                .id());
    }

    /** Returns the key and the id of each volume that a service mounts although the file does not have it. */
    private static Stream<Map.Entry<String, String>> automaticMounts(
            Resources resources, ProjectTarget target, String service) {
        return target
                .existing(resources, service)
                .flatMap(found -> found.spec().definition().member().onWorker())
                .stream()
                .flatMap(template -> template.options().volumes().stream())
                .filter(mount -> mount.automatic()
                        && target.definition().volumes().stream()
                                .noneMatch(volume ->
                                        target.volumeId(resources, volume.key()).equals(mount.volume())))
                .map(mount -> Map.entry(ProjectDefinitions.DECLARED_VOLUME + service + mount.path(), mount.volume()));
    }
}
