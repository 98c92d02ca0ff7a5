package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a container may mount its volumes now. */
record VolumeReadiness(VolumeStore store, AppliedSettings applied, DeclaredVolumes declared) {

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
        return store.whyNotReady(instance.getVolumesList(), shared);
    }

    /** A container without a volume at the path has written to the original. */
    private void requireNoStaleCopy(InstanceItem instance) throws InstanceException {
        List<String> mounted = applied.find(instance.getId()).orElse(instance).getVolumesList().stream()
                .map(VolumeItem::getPath)
                .toList();
        for (VolumeItem volume : instance.getVolumesList()) {
            if (!mounted.contains(volume.getPath())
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
