package dev.covey.agent.guests.instances;

import dev.covey.model.guests.InstanceOptions;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ItemStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells the masters the {@code VOLUME}s of containers, so that they can give each a volume. A container's paths are
 * reported also while the engine fails or rebuilds it. Not thread-safe.
 */
final class ImageVolumeReports {
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);

    private final InstanceEngine engine;
    private final Map<String, InstanceEngine.ImageVolumes> paths = new HashMap<>();
    private final Map<String, Measured> sizes = new HashMap<>();

    private record Measured(InstanceEngine.ImageVolumes of, OptionalLong bytes, long at) {}

    ImageVolumeReports(InstanceEngine engine) {
        this.engine = engine;
    }

    /** Notes the paths of the containers, and measures the data that is to move. */
    void update(Map<String, InstanceItem> wanted, Map<String, InstanceEngine.Container> containers, long now)
            throws InstanceException {
        containers.forEach((id, container) -> paths.put(id, container.volumes()));
        paths.keySet().retainAll(wanted.keySet());
        sizes.keySet().retainAll(paths.keySet());
        sizes.entrySet()
                .removeIf(each -> !each.getValue().of().equals(paths.get(each.getKey()))
                        || (each.getValue().bytes().isEmpty()
                                && now - each.getValue().at() >= RETRY_INTERVAL.toNanos()));
        for (InstanceItem one : wanted.values()) {
            InstanceEngine.Container container = containers.get(one.getId());
            if (container != null
                    && one.getProtect()
                    && !container.volumes().unmoved().isEmpty()
                    && !sizes.containsKey(one.getId())) {
                sizes.put(one.getId(), new Measured(container.volumes(), engine.movableBytes(one.getId()), now));
            }
        }
    }

    /** Returns an instance's status with its paths. */
    ItemStatus complete(String instance, ItemStatus status) {
        InstanceEngine.ImageVolumes volumes = paths.getOrDefault(instance, InstanceEngine.ImageVolumes.NONE);
        ItemStatus.Builder builder = status.toBuilder()
                .addAllDeclaredPaths(volumes.unmoved().stream()
                        .limit(InstanceOptions.MAX_VOLUMES)
                        .toList())
                .addAllImageVolumes(volumes.all().stream()
                        .limit(InstanceOptions.MAX_VOLUMES)
                        .toList());
        Optional.ofNullable(sizes.get(instance)).ifPresent(size -> size.bytes().ifPresent(builder::setDeclaredBytes));
        return builder.build();
    }
}
