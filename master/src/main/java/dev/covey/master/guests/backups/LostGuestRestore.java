package dev.covey.master.guests.backups;

import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.instances.status.OwnDiskData;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.StoredBackup;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Gives a {@link LostGuest} the data of its newest backups. That goes into new volumes first, whose disks the lost ones
 * then take over in one transaction. So everything keeps its id, and a failure changes nothing. Used once, on the job's
 * thread.
 */
final class LostGuestRestore {
    private final JobContext job;
    private final BackupServices services;
    private final BackupFill fill;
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
        this.fill = new BackupFill(job, services);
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
        String node = services.steps().once(job, "worker " + guest.id(), () -> guest.chooseWorker(job.resources()));
        Key key = new Key(guest.members().isEmpty() ? GuestKinds.VOLUME : GuestKinds.INSTANCE, guest.id());
        fill.orDiscard(key, guest.singleContainers().stream().map(fill::imageOf).toList(), () -> {
            fill.commit("volumes " + guest.id(), key, changes -> createVolumes(changes, node));
            for (FoundBackup found : new LinkedHashSet<>(sources.values())) {
                read(found, node);
            }
            fill.commit("continue " + guest.id(), key, changes -> changes.add(takeOver(changes.context(), node)));
        });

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

    private void createVolumes(CommandSequence changes, String node) {
        LostServers lost = LostServers.of(changes.resources().view()).orElseThrow();
        for (PlacedVolume volume : guest.volumes()) {
            fill.createFor(
                    changes, volume, fill.idOf(volume.id()), savedBytes(volume), node, lost.hasPool(volume, node));
        }
    }

    /** The volume may have grown after the cluster's records were saved. */
    private long savedBytes(PlacedVolume volume) {
        return Optional.ofNullable(sources.get(volume.id()))
                .map(found -> found.backup().getSizes(found.volumes().indexOf(volume.id())))
                .orElse(0L);
    }

    private void read(FoundBackup found, String node) throws InterruptedException {
        String backup = found.backup().getId();
        fill.read(
                "fill %s %s".formatted(guest.id(), backup),
                found.repository().source(found.repository().worker(job.resources()), backup, services.seals()),
                node,
                found.volumes().stream()
                        .map(volume -> found.equals(sources.get(volume)) ? fill.idOf(volume) : "")
                        .toList(),
                guest.singleContainers().stream()
                        .filter(member -> found.equals(sources.get(member.id())))
                        .map(fill::imageOf)
                        .findFirst());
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
                    .continueFrom(PlacedVolume.find(resources, fill.idOf(volume.id())), context, builder);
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
                ? spec.withImage(ImageChecks.requireComplete(resources, fill.imageOf(member))
                                .id())
                        .with(spec.options().withRoot(fill.idOf(member.id())))
                : spec;
    }
}
