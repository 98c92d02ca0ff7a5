package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.Content;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads backups into new volumes and images, which nothing uses until the job hands them over. Its methods block, and
 * are for the job's thread.
 */
public record BackupFill(JobContext job, BackupServices services) {
    /** Gets the manifest of an archive, and returns how many disks that has. */
    @FunctionalInterface
    public interface ManifestStep {
        int take(String manifest) throws InterruptedException;
    }

    /** Returns the id of the worker that has the most room for volumes, or throws. */
    public static String roomiestWorker(Resources resources) {
        WorkerInventory workers = new WorkerInventory(resources, _ -> false);
        return resources.view().ids(CoreKinds.NODE).stream()
                .filter(workers::isOpen)
                .max(Comparator.comparingLong(workers::freeDiskBytes))
                .orElseThrow(() -> CommandPreconditions.conflict("no_worker", "No worker for instances is ready."));
    }

    /** Returns an id for something that the job creates. It is the same for a resumed job. */
    public String idOf(String subject) {
        return UUID.nameUUIDFromBytes(Json.utf8(
                        "%s %d %s".formatted(job.operation(), job.spec().attempt(), subject)))
                .toString();
    }

    /** Returns the name of the image that gets the files of a container. */
    String imageOf(Resource<?, ?> container) {
        return "%s-%.8s".formatted(DisplayNames.prefix(container.name(), 50), idOf(container.id()));
    }

    /** Commits changes to a resource, once in the job's attempt. */
    public void commit(String step, Key subject, Consumer<CommandSequence> work) throws InterruptedException {
        services.steps().run(job, step, new KindCommand(subject.kind(), "restore", context -> {
            CommandSequence changes = new CommandSequence(context);
            work.accept(changes);
            return CommandPlan.of(
                    changes.transaction(), subject, "for " + job.spec().subject());
        }));
    }

    /**
     * Plans a volume that the job fills, unless its worker lacks the room.
     *
     * @param usedBytes about how much data it gets, if it grows by itself
     */
    public void create(CommandSequence changes, String id, String name, VolumeSpec spec, long usedBytes) {
        VolumeRoom.require(changes.resources(), spec, spec.origin().node(), spec.reservedBytes(usedBytes));
        var meta = ResourceMeta.first(
                id, changes.freeName(GuestKinds.VOLUME, name), changes.context().now());
        changes.write(builder -> builder.create(meta, spec.filledBy(job.operation())));
    }

    /** The same for one whose disk a volume is to get. It is in that one's pool if {@code inPool} is true. */
    void createFor(CommandSequence changes, PlacedVolume volume, String id, long bytes, String node, boolean inPool) {
        VolumeSpec sized = volume.spec().withDiskOfAtLeast(bytes);
        create(
                changes,
                id,
                "%s-restoring-%.8s".formatted(DisplayNames.prefix(volume.name(), 36), id),
                VolumeSpec.of(sized.bytes(), inPool ? sized.pool() : "", new VolumeSpec.Origin(node, "", ""))
                        .withGrowth(sized.growth()),
                volume.space().map(VolumeSpace::usedBytes).orElse(0L));
    }

    /**
     * Fills volumes on a worker, once in the job's attempt.
     *
     * @param volumes their ids, in the order of the backup's disks; an empty one skips its disk
     * @param image the name of the image that gets a container's own files, if those are wanted
     */
    public void read(String step, ArchiveTransfer.End backup, String node, List<String> volumes, Optional<String> image)
            throws InterruptedException {
        var _ = services.steps().once(job, step, () -> {
            transfer(step, backup, node, volumes, image, _ -> volumes.size());
            return "";
        });
    }

    /** The same for volumes that are created once the manifest is known. It does not remember that it is done. */
    void transfer(
            String step,
            ArchiveTransfer.End backup,
            String node,
            List<String> volumes,
            Optional<String> image,
            ManifestStep manifest)
            throws InterruptedException {
        var sink = new ArchiveTransfer.End(
                node,
                ArchiveRequest.newBuilder()
                        .setFill(ArchiveRequest.VolumeSink.newBuilder()
                                .addAllVolumes(volumes)
                                .setOnlyDisks(image.isEmpty()))
                        .build());
        try (var transfer = ArchiveTransfer.between(job, step, backup, sink, services.broker(), services.threads())) {
            int disks = manifest.take(transfer.next().getArchive().getManifest());
            if (transfer.next().getArchive().getFilledDisks() != disks) {
                throw new IOException("it lacks a volume");
            }
            if (image.isPresent()) {
                Content files = transfer.next().getContent();
                var spec = new ImageSpec(files.getDigest(), files.getLength(), ImageSpec.Layout.ARCHIVE, false);
                services.images().store(job, transfer.sink(), image.get(), spec);
                markRestored(job.resources().find(GuestKinds.IMAGE, image.get()).key());
            }
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "restore_failed",
                    "Cannot read backup %s: %s."
                            .formatted(backup.request().getBackup().getId(), e.getMessage())));
        }
    }

    private void markRestored(Key image) throws InterruptedException {
        commit("label " + image.id(), image, changes -> {
            var stored = changes.resources().require(GuestKinds.IMAGE, image.id());
            var meta = stored.meta()
                    .labelled(Map.of(ImageSpec.RESTORED_LABEL, "true"))
                    .next();
            changes.write(builder -> builder.update(stored, meta, stored.spec()));
        });
    }

    /** Work that fills volumes, and hands them over. */
    @FunctionalInterface
    public interface Work {
        void run() throws InterruptedException;
    }

    /** Runs work, and then deletes the volumes and those of the named images that it has not handed over. */
    public void orDiscard(Key subject, List<String> images, Work work) throws InterruptedException {
        try {
            work.run();
        } finally {
            if (!job.isSuspended() && unused(job.resources(), images).findAny().isPresent()) {
                commit("discard " + subject.id(), subject, changes -> discard(changes, images));
            }
        }
    }

    private Stream<Resource<?, ?>> unused(Resources resources, List<String> images) {
        return Stream.concat(
                resources.stream(GuestKinds.VOLUME)
                        .filter(volume -> volume.spec().filling().equals(job.operation())),
                images.stream()
                        .flatMap(name -> resources.named(GuestKinds.IMAGE, name).stream())
                        .filter(image -> resources.stream(GuestKinds.INSTANCE)
                                .noneMatch(user -> user.spec().image().equals(image.id()))));
    }

    private void discard(CommandSequence changes, List<String> images) {
        Resources resources = changes.resources();
        changes.write(builder -> unused(resources, images).forEach(each -> {
            if (each.spec() instanceof VolumeSpec) {
                PlacedVolume.find(resources, each.id()).delete(builder);
            } else {
                builder.delete(each);
            }
        }));
    }
}
