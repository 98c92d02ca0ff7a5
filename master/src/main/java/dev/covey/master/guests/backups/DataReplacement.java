package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.DiskExchange;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.guests.volumes.VolumeChecks;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the data of a project, an instance or a volume in place (decision 137). The new data is complete in other
 * volumes before anything stops. One transaction then exchanges the disks, and puts the old ones into one entry of the
 * trash. Its methods block, and are for the job's thread.
 *
 * @param leaves says which instances that transaction deletes, so that they need not stop first
 */
public record DataReplacement(BackupFill fill, Key subject, Predicate<WorkerInstanceSpec> leaves) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration STOP_TIMEOUT = Duration.ofHours(1);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** Adds to the transaction of an exchange. */
    @FunctionalInterface
    public interface Addition {
        Addition NONE = (_, _) -> {};

        void plan(CommandContext context, TrashBin bin);
    }

    /** Refuses an instance whose engine has data that is in no volume, and would not reach the trash. */
    public static void requireDataInVolumes(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        ObservedInstance.of(resources.view(), instance.id()).stream()
                .filter(_ -> instance.spec().keepsData())
                .flatMap(report -> report.unmovedPaths().stream())
                .findFirst()
                .ifPresent(path -> {
                    throw notInPlace(
                            "Instance '%s' has no volume for its data in %s.".formatted(instance.name(), path));
                });
    }

    /** Returns a refusal that begins with a sentence. */
    public static ProblemException notInPlace(String why) {
        return CommandPreconditions.conflict("not_in_place", why + " Restore the backup under another name instead.");
    }

    /**
     * Returns the id of the worker for the new disk of a volume, or refuses the volume.
     *
     * @param fallback gives another, for a volume that has no worker and no instance that stays
     */
    String workerFor(Resources resources, PlacedVolume volume, Supplier<String> fallback) {
        if (volume.isUnverified(resources.view()) || !volume.spec().filling().isEmpty()) {
            VolumeChecks.requireReady(volume);
        }
        if (!NewestCopy.isGone(resources, volume.location().node())) {
            return volume.location().node();
        }
        if (staying(resources, volume).findAny().isPresent()) {
            throw notInPlace("The worker of volume '%s' is not there.".formatted(volume.name()));
        }
        return fallback.get();
    }

    private Stream<Resource<WorkerInstanceSpec, InstanceStatus>> staying(Resources resources, PlacedVolume volume) {
        return volume.users(resources).stream().filter(user -> !leaves.test(user.spec()));
    }

    /**
     * Reads the disks of a backup into new volumes, and returns their ids by those of the volumes that they are for.
     *
     * @param source gives the source for a worker
     * @param id of the backup
     * @param volumes the id of the volume that each disk is for; an empty one skips its disk
     * @param sizes of the disks, in bytes
     */
    public Map<String, String> read(
            Function<String, ArchiveTransfer.End> source, String id, List<String> volumes, List<Long> sizes)
            throws InterruptedException {

        Map<String, String> pairs = new TreeMap<>();
        volumes.stream().filter(volume -> !volume.isEmpty()).forEach(volume -> pairs.put(volume, fill.idOf(volume)));
        fill.commit("volumes " + id, subject, changes -> {
            Resources resources = changes.resources();
            List<PlacedVolume> all = pairs.keySet().stream()
                    .map(each -> PlacedVolume.findLive(resources, each))
                    .toList();
            // What one worker had may be mounted together.
            String fallback = all.stream()
                    .map(volume -> volume.location().node())
                    .filter(node -> !NewestCopy.isGone(resources, node))
                    .findFirst()
                    .orElseGet(() -> BackupFill.roomiestWorker(resources));
            for (PlacedVolume volume : all) {
                String node = workerFor(resources, volume, () -> fallback);
                long bytes = sizes.get(volumes.indexOf(volume.id()));
                fill.createFor(changes, volume, fill.idOf(volume.id()), bytes, node, volume.hasPoolOn(node));
            }
        });
        Map<String, Set<String>> byWorker = pairs.values().stream()
                .collect(Collectors.groupingBy(
                        filled -> fill.job()
                                .resources()
                                .require(GuestKinds.VOLUME, filled)
                                .spec()
                                .origin()
                                .node(),
                        TreeMap::new,
                        Collectors.toSet()));
        for (var worker : byWorker.entrySet()) {
            List<String> targets = volumes.stream()
                    .map(volume -> pairs.getOrDefault(volume, ""))
                    .map(filled -> worker.getValue().contains(filled) ? filled : "")
                    .toList();
            fill.read(
                    "fill %s %s".formatted(id, worker.getKey()),
                    source.apply(worker.getKey()),
                    worker.getKey(),
                    targets,
                    Optional.empty());
        }
        return pairs;
    }

    /**
     * Stops the subject and all that mounts the volumes, exchanges the disks, and starts again what was running.
     *
     * @param pairs the ids of the volumes that have the new data, by the ids of those that get it
     */
    public void exchange(Map<String, String> pairs, Addition more) throws InterruptedException {
        whileStopped(pairs.keySet(), changes -> plan(changes, pairs, more));
    }

    /** The same with the data in the entry of the trash that has this id, which then ends. */
    public void undo(String entry, Addition more) throws InterruptedException {
        // A resumed job may find the entry gone, and then only starts the instances.
        Resources resources = fill.job().resources();
        Map<String, String> pairs = new TreeMap<>();
        resources.get(CoreKinds.TRASH, entry).stream()
                .flatMap(found -> found.spec().data().stream())
                .forEach(data -> data.original()
                        .flatMap(id -> resources.get(GuestKinds.VOLUME, id))
                        .filter(volume ->
                                !volume.spec().inTrash() && !volume.spec().deleting())
                        .ifPresent(volume -> pairs.put(volume.id(), data.id())));
        pairs.forEach((id, other) ->
                requireNear(resources, PlacedVolume.find(resources, id), PlacedVolume.find(resources, other)));
        whileStopped(pairs.keySet(), changes -> {
            plan(changes, pairs, more);
            end(changes, entry, pairs);
        });
    }

    private void whileStopped(Set<String> volumes, Consumer<CommandSequence> work) throws InterruptedException {
        JobContext job = fill.job();
        List<String> running = fill.services()
                .steps()
                .once(job, "running", () -> {
                    await(volumes, instance -> !isRun(instance));
                    return affected(job.resources(), volumes)
                            .filter(instance -> instance.spec().running() && !isRun(instance))
                            .map(Resource::id)
                            .collect(Collectors.joining("\n"));
                })
                .lines()
                .toList();
        try {
            var _ = fill.services().steps().once(job, "exchange", () -> {
                setRunning(running, false);
                await(
                        volumes,
                        instance -> isStopped(instance) || (instance.spec().running() && !isRun(instance)));
                fill.commit("exchange", subject, work);
                return "";
            });
        } finally {
            if (!job.isSuspended()) {
                setRunning(running, true);
            }
        }
        awaitStart(running);
    }

    private void awaitStart(List<String> instances) throws InterruptedException {
        JobContext job = fill.job();
        for (long left = START_TIMEOUT.dividedBy(POLL_INTERVAL); ; left--) {
            Optional<String> waiting = instances.stream()
                    .flatMap(id -> job.resources().get(GuestKinds.WORKER_INSTANCE, id).stream())
                    .filter(instance -> instance.spec().running() && !reports(instance, InstanceStatus.State.RUNNING))
                    .map(Resource::name)
                    .findFirst();
            if (waiting.isEmpty()) {
                return;
            }
            if (left == 0) {
                throw new ProblemException(new Problem.Failed(
                        "restore_failed",
                        "The data is replaced, but instance '%s' does not run. The earlier data is in the trash."
                                .formatted(waiting.get())));
            }

            fill.services().pause().accept(POLL_INTERVAL);
            job.step();
        }
    }

    private Stream<Resource<WorkerInstanceSpec, InstanceStatus>> affected(Resources resources, Set<String> volumes) {
        return resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(instance -> !leaves.test(instance.spec()))
                .filter(instance ->
                        instance.key().equals(subject) || volumes.stream().anyMatch(instance.spec()::mounts));
    }

    /** A command runs at most once, so it is never stopped. */
    private static boolean isRun(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.spec().owner().filter(InstanceSpec.Owner::isJob).isPresent();
    }

    private static boolean isStopped(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return !instance.spec().running() && reports(instance, InstanceStatus.State.STOPPED);
    }

    /** A report from before the last change of its settings does not count. */
    private static boolean reports(Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus.State state) {
        return instance.status()
                .filter(status -> status.state() == state)
                .flatMap(InstanceStatus::applied)
                .filter(applied -> applied.generation() == instance.meta().generation())
                .isPresent();
    }

    private void await(Set<String> volumes, Predicate<Resource<WorkerInstanceSpec, InstanceStatus>> ready)
            throws InterruptedException {
        JobContext job = fill.job();
        String logged = "";
        for (long left = STOP_TIMEOUT.dividedBy(POLL_INTERVAL); left > 0; left--) {
            Optional<String> busy = affected(job.resources(), volumes)
                    .filter(ready.negate())
                    .map(Resource::name)
                    .findFirst();
            if (busy.isEmpty()) {
                return;
            }
            if (!busy.get().equals(logged)) {
                logged = busy.get();
                job.log("Waiting for instance '%s' to stop.".formatted(logged));
            }
            fill.services().pause().accept(POLL_INTERVAL);
            job.step();
        }
        throw inUse(logged);
    }

    private static ProblemException inUse(String instance) {
        return CommandPreconditions.conflict(
                "in_use",
                "Instance '%s' has not stopped, or was started meanwhile. No data was replaced.".formatted(instance));
    }

    private void setRunning(List<String> instances, boolean running) throws InterruptedException {
        if (instances.isEmpty()) {
            return;
        }
        fill.commit(
                running ? "start" : "stop",
                subject,
                changes -> changes.write(builder -> {
                    for (String id : instances) {
                        changes.resources().get(GuestKinds.INSTANCE, id).ifPresent(instance -> {
                            if (!running) {
                                InstanceMigration.requireNone(changes.resources(), instance, builder);
                            }
                            builder.update(instance, instance.spec().running(running));
                        });
                    }
                }));
    }

    private void plan(CommandSequence changes, Map<String, String> pairs, Addition more) {
        Resources resources = changes.resources();
        changes.write(builder -> {
            builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE));
            affected(resources, pairs.keySet()).forEach(instance -> {
                InstanceMigration.requireNone(resources, instance, builder);
                if (!isStopped(instance)) {
                    throw inUse(instance.name());
                }
            });
            var owner = resources.get(subject).orElseThrow(() -> notInPlace("It was deleted meanwhile."));
            TrashBin bin = TrashBin.of(changes.context(), builder, owner, TrashSpec.TrashCause.BACKUP_RESTORE);
            pairs.forEach((id, other) -> {
                PlacedVolume volume = PlacedVolume.findLive(resources, id);
                PlacedVolume disk = PlacedVolume.find(resources, other);
                requireNear(resources, volume, disk);
                DiskExchange.plan(resources, bin, volume, disk);
            });
            more.plan(changes.context(), bin);
            if (bin.holdsData()) {
                bin.close();
            }
        });
    }

    /** Refuses a disk that the volume's instances cannot reach. */
    private void requireNear(Resources resources, PlacedVolume volume, PlacedVolume disk) {
        String node = disk.location().node();
        if (NewestCopy.isGone(resources, node) || disk.isUnverified(resources.view())) {
            throw CommandPreconditions.conflict(
                    "volume_not_ready",
                    "The worker that has the data for volume '%s' is not ready.".formatted(volume.name()));
        }
        if (!node.equals(volume.location().node())
                && staying(resources, volume).findAny().isPresent()) {
            throw CommandPreconditions.conflict(
                    "volume_moved",
                    "The data for volume '%s' is on worker '%s'. Migrate its instance there, and try again."
                            .formatted(
                                    volume.name(),
                                    resources.require(CoreKinds.NODE, node).name()));
        }
    }

    /** What has no original any longer becomes a detached volume. */
    private static void end(CommandSequence changes, String id, Map<String, String> pairs) {
        changes.resources()
                .require(CoreKinds.TRASH, id)
                .spec()
                .dataIn(TrashSpec.DataForm.VOLUME)
                .filter(data -> !pairs.containsValue(data.id()))
                .forEach(data -> TrashedVolumes.takeOut(changes, PlacedVolume.find(changes.resources(), data.id())));
        changes.resources()
                .get(CoreKinds.TRASH, id)
                .ifPresent(entry -> changes.write(builder -> TrashRows.close(builder, entry)));
    }
}
