package dev.covey.simulation.worker;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.StoredBackup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A backup repository that all workers reach, and that keeps everything until it is deleted. An archive is a number
 * that stands for the writes in its volumes, and lacks a container's own files. For one thread at a time.
 */
public final class SimulatedRepository {
    private record Saved(StoredBackup backup, ByteString archive) {}

    private final Map<String, Saved> saved = new LinkedHashMap<>();
    private final List<List<WriteCounts>> archives = new ArrayList<>();

    /** Returns the backups, newest first. */
    public List<StoredBackup> list() {
        return saved.values().stream().map(Saved::backup).toList().reversed();
    }

    public void delete(String backup) {
        saved.remove(backup);
    }

    /** Returns the archive that a request's source reads on a worker. */
    public ByteString read(ArchiveRequest request, SimulatedVolumeAgent worker) {
        if (request.hasBackup()) {
            return Objects.requireNonNull(saved.get(request.getBackup().getId()))
                    .archive();
        }
        archives.add(request.getInstance().getVolumesList().stream()
                .map(volume -> worker.primary(volume).orElseThrow().writes())
                .toList());
        return ByteString.copyFromUtf8(String.valueOf(archives.size() - 1));
    }

    /** Gives an archive to a request's sink on a worker, and returns the worker's replies. */
    public List<ArchiveReply> write(ArchiveRequest request, ByteString archive, SimulatedVolumeAgent worker) {
        if (request.hasSave()) {
            StoredBackup backup = request.getSave().getBackup();
            saved.put(backup.getId(), new Saved(backup, archive));
            return List.of(ArchiveReply.getDefaultInstance());
        }
        List<WriteCounts> disks = archives.get(Integer.parseInt(archive.toStringUtf8()));
        for (int i = 0; i < disks.size(); i++) {
            if (!request.getFill().getVolumes(i).isEmpty()) {
                worker.primary(request.getFill().getVolumes(i)).orElseThrow().overwrite(disks.get(i));
            }
        }
        return List.of(
                ArchiveReply.newBuilder().setManifest("{}").build(),
                ArchiveReply.newBuilder().setFilledDisks(disks.size()).build());
    }
}
