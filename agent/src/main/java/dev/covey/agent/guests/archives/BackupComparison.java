package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.archives.ArchiveReader.Entry;
import dev.covey.agent.guests.volumes.ChangeFile;
import dev.covey.agent.guests.volumes.DiskDifference;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.runtime.task.CloseStack;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Proves that a backup has the data of its volumes, while their guest runs. A block may differ only if the guest has
 * written to it since. That finds a write which the tracking has missed, and which every later backup would lack.
 *
 * @param link follows the volumes since that backup
 */
record BackupComparison(VolumeStore store, BackupChains.Link link) {
    /** Reads the backup, and returns the size of the differences that no write explains. */
    long differingBytes(InputStream backup) throws IOException {
        try (CloseStack open = new CloseStack()) {
            List<DiskDifference> disks = new ArrayList<>();
            for (int i = 0; i < link.volumes().size(); i++) {
                var _ = link.cursors().get(i).peek(); // it throws before any data is read
                disks.add(open.add(new DiskDifference(store.path(link.volumes().get(i)))));
            }
            ArchiveReader archive = new ArchiveReader(backup);
            for (Optional<Entry> next = archive.next(Entry::hasBlocks);
                    next.isPresent();
                    next = archive.next(Entry::hasBlocks)) {
                compare(next.get(), archive, disks);
            }
            if (unexplainedBytes(disks) > 0) {
                // A write is logged only once it has completed.
                store.pauseOf(link.volumes()).around(() -> {
                    var _ = unexplainedBytes(disks);
                    return 0;
                });
            }
            return unexplainedBytes(disks);
        }
    }

    private void compare(Entry entry, ArchiveReader archive, List<DiskDifference> disks) throws IOException {
        if (entry.disk() >= disks.size()) {
            throw new IOException("The backup has more disks than were saved.");
        }
        DiskDifference disk = disks.get(entry.disk());
        long size = DiskFiles.size(store.path(link.volumes().get(entry.disk())));
        if (entry.content() == ArchiveReader.Content.DISK) {
            long saved = ArchiveFormat.read(archive.content(), disk);
            disk.zero(saved, Math.max(0, size - saved));
        } else {
            ChangeFile.read(archive.content(), size, disk);
        }
    }

    private long unexplainedBytes(List<DiskDifference> disks) throws IOException {
        for (int i = 0; i < disks.size(); i++) {
            link.cursors().get(i).peek().forEach(disks.get(i)::forget);
        }
        return disks.stream().mapToLong(DiskDifference::bytes).sum();
    }
}
