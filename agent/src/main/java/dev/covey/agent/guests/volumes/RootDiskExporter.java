package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Writes the root disk of a virtual machine as a qcow2 image, also while it runs, without the guest's keys and
 * identity. Thread-safe.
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
        Path work = Files.createTempDirectory(Files.createDirectories(scratch), "image");
        ConfinedDisk copy = ConfinedDisk.in(work);
        Path image = work.resolve("image.qcow2");
        try {
            try (VolumeStore.TemporarySnapshot snapshot =
                    store.temporarySnapshot(List.of(root), SnapshotMoment.ALONE)) {
                convert(snapshot.path(root), "raw", copy.file());
            }
            Files.setPosixFilePermissions(copy.file(), PosixFilePermissions.fromString("rw-rw-rw-"));
            new IdentityEraser(copy, programs).erase();
            convert(copy.file(), "qcow2", image);
            Files.delete(copy.file());
            Files.copy(image, to);
        } finally {
            for (Path each : List.of(image, copy.file(), copy.file().getParent(), work)) {
                Files.deleteIfExists(each);
            }
        }
    }

    private void convert(Path raw, String format, Path to) throws IOException {
        programs.forStorage().output("qemu-img", "convert", "-f", "raw", "-O", format, raw.toString(), to.toString());
    }
}
