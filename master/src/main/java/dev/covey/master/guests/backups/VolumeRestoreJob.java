package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Key;
import dev.covey.model.ShellWords;
import dev.covey.model.StoredAt;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.wire.BackupOwners;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Makes one disk of a backup a new volume, or the data of a volume that exists. */
public record VolumeRestoreJob(BackupServices services) implements OperationJob {
    static final String TYPE = "volume-restore";

    /**
     * What to restore. The operation's subject is the name of the volume that gets it.
     *
     * @param repository its name, under {@link RepositorySpec#PARAMETER}
     * @param disk its position in the backup, which has {@code disks} of them
     * @param machine whether a virtual machine has had it
     * @param volume id of the volume whose data it replaces; absent for a new one
     */
    @StoredAt("parameters/volume-restore")
    record Parameters(
            String repository,
            String backup,
            int disk,
            int disks,
            long bytes,
            boolean machine,
            Optional<String> volume) {
        List<String> only(String id) {
            return IntStream.range(0, disks).mapToObj(i -> i == disk ? id : "").toList();
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(InstanceInPlaceJob.READ, InstanceInPlaceJob.REPLACE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        Parameters asked = job.parameters(Parameters.class);
        var fill = new BackupFill(job, services);
        Key key = new Key(GuestKinds.VOLUME, asked.volume().orElse(fill.idOf("volume")));
        String name = job.spec().subject();
        job.stage(InstanceInPlaceJob.READ);
        if (asked.volume().isEmpty()) {
            fill.orDiscard(key, List.of(), () -> create(fill, asked, key));
            return "volume '%s' from backup %s".formatted(name, BackupOwners.listedId(asked.backup()));
        }
        fill.orDiscard(key, List.of(), () -> {
            var replacement = new DataReplacement(fill, key, _ -> false);

            Map<String, String> pairs = replacement.read(
                    node -> source(job, asked, node),
                    asked.backup(),
                    asked.only(key.id()),
                    Collections.nCopies(asked.disks(), asked.bytes()));
            job.stage(InstanceInPlaceJob.REPLACE);
            replacement.exchange(pairs, DataReplacement.Addition.NONE);
        });
        return "the data of volume '%s' from backup %s. To undo this, run 'covey trash restore %s'"
                .formatted(name, BackupOwners.listedId(asked.backup()), ShellWords.quote("volume/" + name));
    }

    private ArchiveTransfer.End source(JobContext job, Parameters asked, String node) {
        return BackupRepository.find(job.resources(), asked.repository())
                .sourceNear(job.resources(), node, asked.backup(), services.seals());
    }

    private void create(BackupFill fill, Parameters asked, Key key) throws InterruptedException {
        JobContext job = fill.job();
        String node = services.steps().once(job, "worker", () -> BackupFill.roomiestWorker(job.resources()));
        var _ = services.steps().once(job, "fill", () -> {
            fill.transfer("fill", source(job, asked, node), node, asked.only(key.id()), Optional.empty(), manifest -> {
                Optional<CopiedGrowth> growth = growth(Json.readTree(Json.utf8(manifest)), asked.disk());
                VolumeSpec spec = VolumeSpec.of(asked.bytes(), "", new VolumeSpec.Origin(node, "", ""))
                        .withGrowth(growth.map(CopiedGrowth::growth));
                fill.commit(
                        "volume",
                        key,
                        changes -> fill.create(
                                changes,
                                key.id(),
                                job.spec().subject(),
                                asked.machine() ? spec.markedUntrusted() : spec,
                                growth.map(CopiedGrowth::usedBytes).orElse(0L)));
                return asked.disks();
            });
            return "";
        });
        fill.commit("complete", key, changes -> {
            var volume = changes.resources().require(GuestKinds.VOLUME, key.id());
            changes.write(builder -> builder.update(volume, volume.spec().filledBy("")));
        });
    }

    /** The manifest of a project's part calls its disks volumes. */
    private static Optional<CopiedGrowth> growth(JsonNode manifest, int disk) {
        return Optional.of(manifest.path(manifest.has("disks") ? "disks" : "volumes")
                        .path(disk)
                        .path("growth"))
                .filter(JsonNode::isObject)
                .map(growth -> Json.read(Json.bytes(growth), CopiedGrowth.class));
    }
}
