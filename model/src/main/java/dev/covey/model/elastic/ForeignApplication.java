package dev.covey.model.elastic;

import java.util.List;
import java.util.Map;

/**
 * What a Compose project has on a worker, outside Covey.
 *
 * @param volumes the directory of each volume that was asked for, by its name in the engine
 */
public record ForeignApplication(List<ForeignContainer> containers, Map<String, String> volumes) {
    /**
     * A container of the project, or one that uses such a volume.
     *
     * @param id the engine's
     * @param service its name in the project's file; empty for a container of another project or a one-off command
     * @param volumes the directories of the engine's volumes, by their mount points
     * @param folders the host's directories that it mounts, by their mount points
     * @param ports those that it publishes
     */
    public record ForeignContainer(
            String id,
            String name,
            String service,
            boolean running,
            Map<String, String> volumes,
            Map<String, String> folders,
            List<Integer> ports) {}

    /** Returns whether nothing was found. */
    public boolean isAbsent() {
        return containers.isEmpty() && volumes.isEmpty();
    }
}
