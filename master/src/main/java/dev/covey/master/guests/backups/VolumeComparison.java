package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.StoredBackup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Has workers compare the newest backups with their volumes, as a part of a repository's check. A worker that does not
 * know the writes since a backup compares nothing, and its next backup reads everything anyway. For the job's thread.
 */
record VolumeComparison(JobContext job, BackupRepository repository, BackupServices services) {
    /** Returns how many volumes were compared, or throws if one differs. */
    long run() throws InterruptedException {
        Set<String> seen = new HashSet<>();
        List<String> differing = new ArrayList<>();
        long compared = 0;
        for (StoredBackup backup : repository.backups(job, services)) {
            List<String> volumes = List.copyOf(backup.getVolumesList());
            if (backup.getVersion().isEmpty() || volumes.isEmpty() || !seen.add(backup.getInstance() + volumes)) {
                continue;
            }
            String bytes = services.steps().once(job, "compare " + backup.getId(), () -> compare(backup));
            if (!bytes.isEmpty()) {
                compared += volumes.size();
                if (!bytes.equals("0")) {
                    differing.add(backup.getName());
                    job.log("Backup %s of '%s' differs in %s bytes."
                            .formatted(backup.getId(), backup.getName(), bytes));
                }
            }
        }
        if (!differing.isEmpty()) {
            throw new ProblemException(new Problem.Failed(
                    "backup_differs",
                    "The newest backup of '%s' differs from its volumes where nothing has written since. Check the worker's disk. The next backup reads everything; verify again after it."
                            .formatted(String.join("', '", differing))));
        }
        return compared;
    }

    /** Returns how many bytes differ; empty if nothing was compared. The repository is not to blame for that. */
    private String compare(StoredBackup backup) throws InterruptedException {
        Resources resources = job.resources();
        Optional<String> node = resources
                .get(GuestKinds.VOLUME, backup.getVolumes(0))
                .map(volume -> PlacedVolume.of(resources, volume).location().node())
                .filter(worker -> !NewestCopy.isGone(resources, worker));
        if (node.isEmpty()) {
            return "";
        }
        var sink = new ArchiveTransfer.End(
                node.get(),
                ArchiveRequest.newBuilder()
                        .setCompare(ArchiveRequest.ComparisonSink.newBuilder().setVersion(backup.getVersion()))
                        .build());
        var source = repository.sourceNear(resources, node.get(), backup.getId(), services.seals());
        try (var transfer = ArchiveTransfer.between(
                job, "compare " + backup.getId(), source, sink, services.broker(), services.threads())) {
            ArchiveReply reply = transfer.next().getArchive();
            return reply.hasDifferingBytes() ? String.valueOf(reply.getDifferingBytes()) : "";
        } catch (ProblemException e) {
            job.step();
            job.log("Cannot compare '%s' with its backup: %s"
                    .formatted(backup.getName(), e.problem().message()));
            return "";
        }
    }
}
