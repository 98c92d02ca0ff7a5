package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.archives.InstanceManifest.Disk;
import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.instances.TrashedRoots;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.StoredAt;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Gives an instance the data of a backup: its volumes, and the own files of a single container. Its settings stay. A
 * disk goes to the volume that is now at its path, or that a virtual machine knows by its serial number.
 */
public record InstanceInPlaceJob(BackupServices services) implements OperationJob {
    static final String TYPE = "instance-in-place-restore";
    static final String READ = "Read the backup";
    static final String REPLACE = "Replace the data";

    /** The repository's name is under {@link RepositorySpec#PARAMETER}, and the instance is given by its id. */
    @StoredAt("parameters/instance-in-place-restore")
    record Parameters(String repository, String backup, String instance) {}

    /** Refuses an instance that cannot get a backup's data now, and returns the id of its worker. */
    static String check(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        String node = instance.status().map(InstanceStatus::node).orElse("");
        if (NewestCopy.isGone(resources, node)) {
            throw DataReplacement.notInPlace("The worker of instance '%s' is not there.".formatted(instance.name()));
        }
        DataReplacement.requireDataInVolumes(resources, instance);
        return node;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(READ, REPLACE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        Parameters asked = job.parameters(Parameters.class);
        job.stage(READ);
        var instance = InstanceManifest.find(job.resources(), asked.instance());
        var fill = new BackupFill(job, services);
        new Restore(fill, new DataReplacement(fill, instance.key(), _ -> false), instance).run(asked);
        return "the data of instance '%s' from backup %s. To undo this, run 'covey trash restore %s'"
                .formatted(instance.name(), asked.backup(), ShellWords.quote("instance/" + instance.name()));
    }

    /** One run of the job, for the instance as it was at the beginning. */
    private record Restore(
            BackupFill fill, DataReplacement replacement, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        void run(Parameters asked) throws InterruptedException {
            JobContext job = fill.job();
            fill.orDiscard(instance.key(), image().stream().toList(), () -> {
                List<Disk> disks = List.of(Json.read(
                        Json.utf8(fill.services().steps().once(job, "disks", () -> Json.text(read(asked)))),
                        Disk[].class));
                job.stage(REPLACE);
                Map<String, String> pairs = new TreeMap<>();
                for (Disk disk : disks) {
                    mountOf(disk)
                            .filter(mount ->
                                    !mount.readOnly() && !mount.volume().equals(idOf(disks, disk)))
                            .ifPresent(mount -> pairs.put(mount.volume(), idOf(disks, disk)));
                }
                replacement.exchange(pairs, (context, bin) -> update(context, bin, disks));
            });
        }

        private Optional<String> image() {
            return Optional.of(fill.imageOf(instance))
                    .filter(_ -> instance.spec().owner().isEmpty()
                            && instance.spec().options().machine().isEmpty());
        }

        private String idOf(List<Disk> disks, Disk disk) {
            return fill.idOf("disk " + disks.indexOf(disk));
        }

        private Optional<VolumeMount> mountOf(Disk disk) {
            Resources resources = fill.job().resources();
            return instance.spec().options().volumes().stream()
                    .filter(mount -> mount.path().equals(disk.path()))
                    .filter(mount -> !disk.path().isEmpty()
                            || mount.serialOr(resources
                                            .require(GuestKinds.VOLUME, mount.volume())
                                            .name())
                                    .equals(disk.serial()))
                    .findFirst();
        }

        private List<Disk> read(Parameters asked) throws InterruptedException {
            JobContext job = fill.job();
            String node = check(job.resources(), instance);
            List<Disk> disks = new ArrayList<>();
            fill.transfer(
                    "fill",
                    BackupRepository.find(job.resources(), asked.repository())
                            .sourceNear(
                                    job.resources(),
                                    node,
                                    asked.backup(),
                                    fill.services().seals()),
                    node,
                    IntStream.range(0, InstanceOptions.MAX_VOLUMES)
                            .mapToObj(i -> fill.idOf("disk " + i))
                            .toList(),
                    image(),
                    manifest -> {
                        disks.addAll(Json.read(Json.utf8(manifest), InstanceManifest.class)
                                .disks());
                        requireFit(disks);
                        fill.commit(
                                "volumes",
                                instance.key(),
                                changes -> disks.forEach(disk -> create(changes, disks, disk, node)));
                        return disks.size();
                    });
            return disks;
        }

        /** A volume that Covey has added since would hide the backup's data at that path. */
        private void requireFit(List<Disk> disks) {
            for (VolumeMount mount : instance.spec().options().volumes()) {
                if (mount.automatic()
                        && disks.stream().noneMatch(disk -> disk.path().equals(mount.path()))) {
                    throw DataReplacement.notInPlace("The backup has no volume at %s.".formatted(mount.path()));
                }
            }
            for (Disk disk : disks) {
                if (instance.spec().owner().isPresent() && mountOf(disk).isEmpty()) {
                    throw DataReplacement.notInPlace(
                            "The service no longer has a volume at %s.".formatted(disk.path()));
                }
            }
        }

        private void create(CommandSequence changes, List<Disk> disks, Disk disk, String node) {
            Resources resources = changes.resources();
            Optional<PlacedVolume> volume = mountOf(disk).map(mount -> PlacedVolume.find(resources, mount.volume()));
            if (volume.isPresent()) {
                String worker = replacement.workerFor(resources, volume.get(), () -> node);
                fill.createFor(changes, volume.get(), idOf(disks, disk), disk.bytes(), worker, true);
                return;
            }
            String pool = resources
                    .named(GuestKinds.POOL, disk.pool())
                    .filter(found -> found.spec().nodes().contains(node))
                    .map(Resource::id)
                    .orElse("");
            fill.create(
                    changes,
                    idOf(disks, disk),
                    disk.name(),
                    VolumeSpec.of(disk.bytes(), pool, new VolumeSpec.Origin(node, "", ""))
                            .withGrowth(disk.growth().map(CopiedGrowth::growth)),
                    disk.growth().map(CopiedGrowth::usedBytes).orElse(0L));
        }

        /** Attaches the disks that it had lost, and gives a single container its files. */
        private void update(CommandContext context, TrashBin bin, List<Disk> disks) {
            Resources resources = context.resources();
            var now = resources.require(GuestKinds.WORKER_INSTANCE, instance.id());
            List<VolumeMount> mounts = new ArrayList<>(now.spec().options().volumes());
            if (!mounts.equals(instance.spec().options().volumes())) {
                throw CommandPreconditions.conflict("volume_moved", "Its volumes have changed meanwhile. Try again.");
            }
            for (Disk disk : disks) {
                if (mountOf(disk).isEmpty()) {
                    var volume = resources.require(GuestKinds.VOLUME, idOf(disks, disk));
                    bin.builder().update(volume, volume.spec().filledBy("").attachedTo(now.id()));
                    mounts.add(new VolumeMount(volume.id(), disk.path(), disk.serial(), false, disk.bus()));
                }
            }
            WorkerInstanceSpec next = now.spec().mounting(mounts);
            if (image().isPresent()) {
                TrashedRoots.keep(bin, resources, now);
                next = next.withImage(ImageChecks.requireComplete(resources, image().get())
                                .id())
                        .with(next.options().withRoot(fill.idOf(now.id())));
            }
            bin.builder().update(now, next);
        }
    }
}
