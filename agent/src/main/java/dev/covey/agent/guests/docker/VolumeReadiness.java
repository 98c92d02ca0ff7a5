package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a container may mount its volumes now. */
record VolumeReadiness(
        VolumeStore store,
        VolumeMounts mounts,
        ContainerRoots roots,
        AppliedSettings applied,
        DeclaredVolumes declared) {

    /** A deleted container that is still shutting down shares nothing, or its successor would run beside it. */
    Optional<String> whyNotReady(
            InstanceItem instance, List<InstanceItem> neighbours, Map<String, InstanceEngine.Container> containers)
            throws InstanceException {
        requireNoStaleCopy(instance);
        Set<String> shared = new HashSet<>();
        Set<String> closing = new HashSet<>();
        for (var other : containers.entrySet()) {
            if (other.getValue().running()) {
                Set<String> assigned = neighbours.stream()
                        .filter(each -> each.getId().equals(other.getKey()))
                        .flatMap(VolumeReadiness::volumeIds)
                        .collect(Collectors.toSet());
                applied.find(other.getKey()).stream()
                        .flatMap(VolumeReadiness::volumeIds)
                        .forEach(volume -> (assigned.contains(volume) ? shared : closing).add(volume));
            }
        }
        shared.removeAll(closing);
        Optional<String> unready = store.whyNotReady(instance.getVolumesList(), shared);
        return unready.isPresent() ? unready : awaitedFiller(instance, neighbours, containers);
    }

    /** A volume is filled only once. So the container that has data for it goes first, or the data would be hidden. */
    private Optional<String> awaitedFiller(
            InstanceItem instance, List<InstanceItem> neighbours, Map<String, InstanceEngine.Container> containers)
            throws InstanceException {
        for (VolumeItem volume : instance.getVolumesList()) {
            for (InstanceItem other : neighbours) {
                if (!other.getId().equals(instance.getId())
                        && volumeIds(other).anyMatch(volume.getId()::equals)
                        && isNew(volume)
                        && hasDataFor(other, volume.getId(), containers)
                        && !hasDataFor(instance, volume.getId(), containers)) {
                    return Optional.of("Waiting for instance '%s' to copy its data into volume '%s' when it starts."
                            .formatted(other.getName(), volume.getName()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether an instance has run with a {@code VOLUME} of its image where it now gets a volume. */
    private boolean hasDataFor(InstanceItem instance, String volume, Map<String, InstanceEngine.Container> containers)
            throws InstanceException {
        String path = instance.getVolumesList().stream()
                .filter(each -> each.getId().equals(volume))
                .map(VolumeItem::getPath)
                .findFirst()
                .orElseThrow();
        // The data is in the old container, and after its rebuild in its root image or in a volume of the engine.
        List<String> paths = new ArrayList<>(roots.declaredPaths(instance.getId()));
        if (applied.find(instance.getId()).stream()
                .flatMap(VolumeReadiness::volumeIds)
                .noneMatch(volume::equals)) {
            Optional.ofNullable(containers.get(instance.getId()))
                    .ifPresent(old -> paths.addAll(old.volumes().unmoved()));
        }
        return declared.covering(instance.getId(), path).isPresent()
                || paths.stream().anyMatch(each -> (path + "/").startsWith(each + "/"));
    }

    private boolean isNew(VolumeItem volume) throws InstanceException {
        try {
            return mounts.isNew(volume);
        } catch (IOException e) {
            throw new InstanceException("Cannot read volume '%s': %s".formatted(volume.getName(), e.getMessage()), e);
        }
    }

    /** A container without a volume at the path has written to the original, after a rollback in release 0.2.0. */
    private void requireNoStaleCopy(InstanceItem instance) throws InstanceException {
        List<String> mounted =
                volumeIds(applied.find(instance.getId()).orElse(instance)).toList();
        for (VolumeItem volume : instance.getVolumesList()) {
            if (!mounted.contains(volume.getId())
                    && declared.copies(instance.getId()).contains(volume.getId())) {
                throw new InstanceException(
                        "Volume '%s' is a copy from an earlier attempt, and would hide the data that was written since. Use a new volume."
                                .formatted(volume.getName()));
            }
        }
    }

    private static Stream<String> volumeIds(InstanceItem instance) {
        return instance.getVolumesList().stream().map(VolumeItem::getId);
    }
}
