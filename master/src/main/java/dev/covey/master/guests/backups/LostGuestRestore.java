package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.instances.status.OwnDiskData;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Gives a {@link LostGuest} the data of its newest backups. That goes into new volumes first, whose disks the lost ones
 * then take over in one transaction. So everything keeps its id, and a failure changes nothing. Used once, on the job's
 * thread.
 */
final class LostGuestRestore {
    private final JobContext job;
    private final BackupServices services;
    private final LostGuest guest;
    /** The newest backup of each volume, and of each single container, by its id. */
    private final Map<String, FoundBackup> sources = new LinkedHashMap<>();

    /** A backup, and the repository that has it. */
    record FoundBackup(BackupRepository repository, StoredBackup backup) {
        /** Returns the ids of the volumes that its disks were read from. */
        List<String> volumes() {
            return List.copyOf(backup.getVolumesList());
        }
    }

    /** Takes the backups of all repositories, newest first. Throws if they lack data that the guest has had. */
    LostGuestRestore(JobContext job, BackupServices services, LostGuest guest, List<FoundBackup> backups) {
        this.job = job;
        this.services = services;
        this.guest = guest;
        for (PlacedVolume volume : guest.volumes()) {
            if (!choose(volume.id(), backups, found -> found.volumes().contains(volume.id()))
                    && volume.spec().holdsData()) {
                throw CommandPreconditions.conflict(
                        "no_backup", "There is no backup of volume '%s'.".formatted(volume.name()));
            }
        }
        for (var member : guest.singleContainers()) {
            if (!choose(
                            member.id(),
                            backups,
                            found -> found.backup().getInstance().equals(member.id()))
                    && new OwnDiskData(job.resources(), member).describe().isPresent()) {
                throw CommandPreconditions.conflict(
                        "no_backup", "There is no backup of the files of '%s'.".formatted(member.name()));
            }
        }
    }

    private boolean choose(String id, List<FoundBackup> backups, Predicate<FoundBackup> wanted) {
        backups.stream().filter(wanted).findFirst().ifPresent(found -> sources.put(id, found));
        return sources.containsKey(id);
    }

    void run() throws InterruptedException {
        JobCommandRunner steps = services.steps();
        String node = steps.once(job, "worker " + guest.id(), () -> guest.chooseWorker(job.resources()));
        boolean restored = false;
        try {
            steps.run(job, "volumes " + guest.id(), step(context -> createVolumes(context, node)));
            for (FoundBackup found : new LinkedHashSet<>(sources.values())) {
                String step = "fill %s %s".formatted(guest.id(), found.backup().getId());
                var _ = steps.once(job, step, () -> fill(step, found, node));
            }
            steps.run(job, "continue " + guest.id(), step(context -> takeOver(context, node)));
            restored = true;
        } finally {
            if (!restored && !job.isSuspended()) {
                steps.run(job, "discard " + guest.id(), step(this::discard));
            }
        }
        job.log("%s is back on '%s'%s."
                .formatted(
                        guest.title(),
                        job.resources().require(CoreKinds.NODE, node).name(),
                        sources.values().stream()
                                .map(found -> Instant.ofEpochMilli(
                                                found.backup().getSavedMillis())
                                        .truncatedTo(ChronoUnit.SECONDS))
                                .min(Comparator.naturalOrder())
                                .map(time -> ", with its data of " + time)
                                .orElse("")));
    }

    private Command step(Function<CommandContext, TransactionBuilder> planner) {
        Key key = new Key(guest.members().isEmpty() ? GuestKinds.VOLUME : GuestKinds.INSTANCE, guest.id());
        return new KindCommand(
                key.kind(), "restore", context -> CommandPlan.of(planner.apply(context), key, "from a backup"));
    }

    /** Returns the id of what takes the data of a volume or a container. */
    private String successor(String id) {
        return UUID.nameUUIDFromBytes(Json.utf8(
                        "%s %d %s".formatted(job.operation(), job.spec().attempt(), id)))
                .toString();
    }

    private String imageOf(Resource<WorkerInstanceSpec, InstanceStatus> container) {
        return "%s-%.8s".formatted(DisplayNames.prefix(container.name(), 50), successor(container.id()));
    }

    private TransactionBuilder createVolumes(CommandContext context, String node) {
        Resources resources = context.resources();
        LostServers lost = LostServers.of(resources.view()).orElseThrow();
        TransactionBuilder builder = context.newTransaction();
        long reserved = 0;
        for (PlacedVolume volume : guest.volumes()) {
            VolumeSpec sized = volume.spec().withDiskOfAtLeast(savedBytes(volume));
            String pool = lost.hasPool(volume, node) ? sized.pool() : "";
            VolumeSpec spec = VolumeSpec.of(sized.bytes(), pool, new VolumeSpec.Origin(node, "", ""))
                    .withGrowth(sized.growth());
            reserved += pool.isEmpty() ? volume.reservedBytes(resources.view()) : 0;
            VolumeRoom.require(resources, spec, node, reserved);
            String id = successor(volume.id());
            String name = "%s-restoring-%.8s".formatted(DisplayNames.prefix(volume.name(), 36), id);
            builder.create(ResourceMeta.first(id, name, context.now()), spec.filledBy(job.operation()));
        }
        return builder;
    }

    /** The volume may have grown after the cluster's records were saved. */
    private long savedBytes(PlacedVolume volume) {
        return Optional.ofNullable(sources.get(volume.id()))
                .map(found -> found.backup().getSizes(found.volumes().indexOf(volume.id())))
                .orElse(0L);
    }

    private String fill(String step, FoundBackup found, String node) throws InterruptedException {
        List<String> targets = found.volumes().stream()
                .map(volume -> found.equals(sources.get(volume)) ? successor(volume) : "")
                .toList();
        var source = found.repository()
                .source(
                        found.repository().worker(job.resources()),
                        found.backup().getId(),
                        services.seals());
        var sink = new ArchiveTransfer.End(
                node,
                ArchiveRequest.newBuilder()
                        .setFill(ArchiveRequest.VolumeSink.newBuilder().addAllVolumes(targets))
                        .build());
        var container = guest.singleContainers().stream()
                .filter(member -> found.equals(sources.get(member.id())))
                .findFirst();
        try (var transfer = ArchiveTransfer.between(job, step, source, sink, services.broker(), services.threads())) {
            var _ = transfer.next(); // the manifest
            if (transfer.next().getArchive().getFilledDisks() != targets.size()) {
                throw new IOException("it lacks a volume");
            }
            if (container.isPresent()) {
                Content files = transfer.next().getContent();
                var image = new ImageSpec(files.getDigest(), files.getLength(), ImageSpec.Layout.ARCHIVE, false);
                services.images().store(job, transfer.sink(), imageOf(container.get()), image);
            }
            return "";
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "restore_failed",
                    "Cannot read backup %s: %s.".formatted(found.backup().getId(), e.getMessage())));
        }
    }

    /** A worker that has returned meanwhile keeps its newer data. */
    private TransactionBuilder takeOver(CommandContext context, String node) {
        Resources resources = context.resources();
        TransactionBuilder builder = context.newTransaction().expectUnchanged(Key.statusPrefix(CoreKinds.NODE));
        LostGuest now = LostGuest.all(resources).stream()
                .filter(each -> each.id().equals(guest.id())
                        && each.volumes().size() == guest.volumes().size())
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "not_lost", "It has changed, or a worker has returned that may have newer data."));
        for (PlacedVolume volume : now.volumes()) {
            new NewestCopy(resources, volume)
                    .continueFrom(PlacedVolume.find(resources, successor(volume.id())), context, builder);
        }
        for (var member : now.members()) {
            InstanceMigration.requireNone(resources, member, builder);
            String before = member.status().map(InstanceStatus::node).orElse("");
            WorkerInstanceSpec next = withFiles(resources, member, LostGuest.pinned(member.spec(), node));
            builder.update(member, next)
                    .status(
                            member.key(),
                            new InstanceStatus(
                                            InstanceStatus.State.PENDING,
                                            node,
                                            "It is restored from its backup.",
                                            before.equals(node) ? "" : before)
                                    .confirmedIn(Optional.of(resources.view().incarnation())));
        }
        return builder;
    }

    /** Gives a single container the files of its backup. */
    private WorkerInstanceSpec withFiles(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> member, WorkerInstanceSpec spec) {
        return sources.containsKey(member.id())
                ? spec.withImage(ImageChecks.requireComplete(resources, imageOf(member))
                                .id())
                        .with(spec.options().withRoot(successor(member.id())))
                : spec;
    }

    private TransactionBuilder discard(CommandContext context) {
        TransactionBuilder builder = context.newTransaction();
        Resources resources = context.resources();
        guest.volumes()
                .forEach(volume ->
                        resources.get(GuestKinds.VOLUME, successor(volume.id())).ifPresent(builder::delete));
        guest.singleContainers()
                .forEach(member -> resources
                        .named(GuestKinds.IMAGE, imageOf(member))
                        .filter(image -> resources.stream(GuestKinds.INSTANCE)
                                .noneMatch(user -> user.spec().image().equals(image.id())))
                        .ifPresent(builder::delete));
        return builder;
    }
}
