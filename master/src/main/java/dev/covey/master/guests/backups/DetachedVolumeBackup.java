package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.StoredBackup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Saves a volume that is in the backup of no instance and no project. */
record DetachedVolumeBackup(PlacedVolume volume) implements BackupSubject {
    static boolean hasData(PlacedVolume volume) {
        VolumeSpec spec = volume.spec();
        return volume.location().provisioned()
                && spec.holdsData()
                && spec.filling().isEmpty()
                && !spec.inTrash()
                && !spec.deleting();
    }

    @Override
    public String noun() {
        return "volume";
    }

    @Override
    public String name() {
        return volume.name();
    }

    @Override
    public String owner() {
        return BackupOwners.ofVolume(volume.id());
    }

    @Override
    public Stream<String> volumes(Resources resources) {
        return Stream.of(volume.id());
    }

    @Override
    public String save(BackupRun run) throws InterruptedException {
        PlacedVolume now = PlacedVolume.find(run.job().resources(), volume.id());
        var disk = new InstanceManifest.Disk(
                name(), "/", now.spec().bytes(), "", "", Optional.empty(), now.copiedGrowth());
        var read = ArchiveRequest.InstanceSource.newBuilder()
                .setManifest(Json.text(Map.of("disks", List.of(disk))))
                .setSparse(true)
                .addVolumes(now.id())
                .addSizes(now.spec().bytes());
        StoredBackup backup = StoredBackup.newBuilder()
                .setId(run.backupId(now.id()))
                .setInstance(owner())
                .setName(name())
                .setMachine(now.spec().untrusted().isPresent())
                .setDiskBytes(now.spec().bytes())
                .build();
        long added = run.save(
                backup,
                new ArchiveTransfer.End(
                        now.location().node(),
                        ArchiveRequest.newBuilder().setInstance(read).build()));
        run.job()
                .log("Saved volume '%s' as backup %s, with %d KiB of new data."
                        .formatted(name(), backup.getId(), added >> 10));
        return backup.getId();
    }
}
