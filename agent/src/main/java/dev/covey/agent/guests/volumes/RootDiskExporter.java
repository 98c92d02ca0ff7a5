package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.network.HostPrograms;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.model.VolumeMount;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the root disk of a virtual machine as a qcow2 image, also while it runs. Thread-safe.
 *
 * @param scratch holds the image meanwhile
 */
public record RootDiskExporter(DesiredState desired, VolumeStore store, HostPrograms programs, Path scratch) {

    /** Writes the image. */
    public void write(String instance, OutputStream to) throws IOException {
        VolumeItem root = desired.get(InstanceReconciler.PREFIX + instance).stream()
                .flatMap(item -> item.getInstance().getVolumesList().stream())
                .filter(volume -> volume.getPath().equals(VolumeMount.ROOT))
                .findFirst()
                .orElseThrow(() -> new IOException("Its root disk is not on this worker."));
        Path image = Files.createTempFile(Files.createDirectories(scratch), "image", ".qcow2");
        try (VolumeStore.TemporarySnapshot snapshot = store.temporarySnapshot(List.of(root))) {
            programs.output(
                    "qemu-img",
                    "convert",
                    "-f",
                    "raw",
                    "-O",
                    "qcow2",
                    snapshot.path(root).toString(),
                    image.toString());
            Files.copy(image, to);
        } finally {
            Files.deleteIfExists(image);
        }
    }
}
