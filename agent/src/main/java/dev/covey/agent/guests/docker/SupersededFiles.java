package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Saves the own files of a container that has failed over, before it is deleted on its old worker. They were never
 * replicated, so this is their last copy. They stay for as long as the volume from before the failover does. Blocks.
 */
record SupersededFiles(DockerEngine engine, VolumeStore volumes) {
    /** Takes the assignment that the container was created from. Throws if the container must stay. */
    void save(Optional<InstanceItem> created) throws InstanceException {
        Optional<Path> file = created.stream()
                .flatMap(instance -> instance.getVolumesList().stream())
                .filter(volume -> !VolumeStore.isShared(volume))
                .findFirst()
                .flatMap(volume -> volumes.unsavedContainerFiles(
                        volume, created.orElseThrow().getId()));
        if (file.isEmpty()
                || !engine.containers().containsKey(created.orElseThrow().getId())) {
            return;
        }
        Path unfinished = Path.of(file.get() + ".new");
        try {
            DurableFiles.createDirectories(Objects.requireNonNull(unfinished.getParent()));
            engine.roots().export(created.orElseThrow().getId(), unfinished);
            DurableFiles.move(unfinished, file.get());
        } catch (IOException e) {
            throw new InstanceException(e);
        } finally {
            SecretFile.delete(unfinished);
        }
    }
}
