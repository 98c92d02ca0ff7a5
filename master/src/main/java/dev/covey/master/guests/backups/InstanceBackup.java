package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.instances.LastBackup;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.StoredBackup;
import java.util.Optional;
import java.util.stream.Stream;

/** Saves an instance with its settings, its volumes and a container's own files. */
record InstanceBackup(Resource<WorkerInstanceSpec, InstanceStatus> instance) implements BackupSubject {

    @Override
    public String noun() {
        return "instance";
    }

    @Override
    public String name() {
        return instance.name();
    }

    @Override
    public String owner() {
        return instance.id();
    }

    @Override
    public Stream<String> volumes(Resources resources) {
        return instance.spec().options().volumes().stream().map(VolumeMount::volume);
    }

    @Override
    public String save(BackupRun run) throws InterruptedException {
        JobContext job = run.job();
        ArchiveTransfer.End source = InstanceManifest.source(
                job.resources(), instance.id(), run.services().seals());
        StoredBackup backup = StoredBackup.newBuilder()
                .setId(run.backupId(instance.id()))
                .setInstance(owner())
                .setName(name())
                .setMachine(instance.spec().options().machine().isPresent())
                .setDiskBytes(source.request().getInstance().getSizesList().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .build();
        long added = run.save(backup, source);
        job.log("Saved '%s' as backup %s, with %d KiB of new data.".formatted(name(), backup.getId(), added >> 10));
        var last = new LastBackup(run.repositoryId(), backup.getId(), run.began());
        run.services()
                .steps()
                .run(job, "record " + instance.id(), new RecordLastBackup(instance.id(), Optional.of(last)));
        return backup.getId();
    }
}
