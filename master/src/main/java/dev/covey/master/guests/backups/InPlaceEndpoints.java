package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveEndpoints;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.StoredBackup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The REST endpoints that restore an instance in place, and a volume. */
public record InPlaceEndpoints(CommandExecutor executor, NodeRequestBroker broker, StoreSealer seals, IdGenerator ids) {
    /**
     * The request to give an instance the data of a backup. Its present data goes to the trash.
     *
     * @param backup A backup's id, or an instance's name for its newest backup. Default: its own newest backup.
     * @param repository Default: the first that has such a backup.
     */
    record RestoreInstanceRequest(Optional<String> backup, Optional<String> repository) {}

    /**
     * The request to restore a volume, which need not exist any longer.
     *
     * @param backup The id of a backup of the volume, its instance or its project. Default: the newest that has it.
     * @param repository Default: the first that has such a backup.
     * @param name The name of the new volume. Default: the name in the path.
     * @param inPlace Whether the volume gets the data, instead of a new one. Its present data goes to the trash.
     */
    record RestoreVolumeRequest(
            Optional<String> backup, Optional<String> repository, Optional<String> name, Optional<Boolean> inPlace) {}

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ArchiveEndpoints.starts(
                        ApiEndpoint.SELF + "/instances/{instance}:restore",
                        GuestKinds.INSTANCE.plural(),
                        "Gives an instance the data of a backup. It is stopped for a moment, and keeps its settings.",
                        RestoreInstanceRequest.class,
                        this::restoreInstance),
                ArchiveEndpoints.starts(
                        ApiEndpoint.SELF + "/volumes/{volume}:restore",
                        GuestKinds.VOLUME.plural(),
                        "Restores a volume from a backup, as a new volume or in place.",
                        RestoreVolumeRequest.class,
                        this::restoreVolume));
    }

    /** Refuses while an operation replaces the data of something with the same name. */
    static void requireIdle(Resources resources, Resource<?, ?> subject) {
        OperationHistory.of(
                        resources,
                        each -> UndoRestoreJob.replacesData(each.spec().type())
                                && each.spec().subject().equals(subject.name())
                                && BackupRepository.isUnfinished(each))
                .newest()
                .ifPresent(operation -> {
                    throw CommandPreconditions.conflict(
                            "restoring",
                            "'%s' is being restored. Wait, or run 'covey operation cancel %s'."
                                    .formatted(subject.name(), operation.name()));
                });
    }

    private ApiResponse restoreInstance(ApiCall call) {
        var body = call.body(RestoreInstanceRequest.class);
        Resources resources = executor.reader().local();
        var instance = InstanceManifest.find(resources, call.variable("instance"));
        String wanted = body.backup().orElse(instance.name());
        var found = RepositoryArchives.search(
                resources,
                body.repository(),
                each -> BackupOwners.isOfInstance(each)
                        && (each.getId().equals(wanted)
                                || each.getName().equalsIgnoreCase(wanted)
                                || (wanted.equals(instance.name())
                                        && each.getInstance().equals(instance.id()))),
                broker,
                seals);
        StoredBackup backup =
                found.newest("There is no backup of an instance with the name or the id '%s'.".formatted(wanted));

        if (backup.getMachine() != instance.spec().options().machine().isPresent()) {
            throw DataReplacement.notInPlace("Only one of the backup and the instance is a virtual machine.");
        }
        var parameters = new InstanceInPlaceJob.Parameters(found.repository().name(), backup.getId(), instance.id());
        return start(call, GuestKinds.INSTANCE, InstanceInPlaceJob.TYPE, instance.name(), parameters, context -> {
            requireIdle(context.resources(), instance);
            var _ = InstanceInPlaceJob.check(context.resources(), instance);
        });
    }

    private ApiResponse restoreVolume(ApiCall call) {
        var body = call.body(RestoreVolumeRequest.class);
        boolean inPlace = body.inPlace().orElse(false);
        FieldChecks.require(!inPlace || body.name().isEmpty(), "name", "cannot be set for a restore in place.");
        Resources resources = executor.reader().local();
        String wanted = call.variable("volume");
        Optional<PlacedVolume> target =
                inPlace ? Optional.of(PlacedVolume.findLive(resources, wanted)) : Optional.empty();
        Set<String> known = resources.stream(GuestKinds.VOLUME)
                .filter(volume -> volume.id().equals(wanted)
                        || volume.spec()
                                .trashed()
                                .map(VolumeSpec.Trashed::name)
                                .orElse(volume.name())
                                .equalsIgnoreCase(wanted))
                .map(Resource::id)
                .collect(Collectors.toSet());
        var found = RepositoryArchives.search(
                resources,
                body.repository(),
                each -> body.backup()
                                .map(BackupOwners.listedId(each.getId())::equals)
                                .orElse(true)
                        && (diskOf(each, known).isPresent()
                                || (BackupOwners.isOfVolume(each)
                                        && each.getName().equalsIgnoreCase(wanted))),
                broker,
                seals);
        StoredBackup backup = found.newest("No backup%s has volume '%s'. See 'covey backup list'."
                .formatted(body.backup().map(" with the id '%s'"::formatted).orElse(""), wanted));

        int disk = diskOf(backup, known).orElse(0);
        String name = target.map(PlacedVolume::name).or(body::name).orElse(wanted);
        var parameters = new VolumeRestoreJob.Parameters(
                found.repository().name(),
                backup.getId(),
                disk,
                backup.getVolumesCount(),
                backup.getSizes(disk),
                backup.getMachine(),
                target.map(PlacedVolume::id));
        return start(
                call,
                GuestKinds.VOLUME,
                VolumeRestoreJob.TYPE,
                name,
                parameters,
                context -> target.ifPresentOrElse(
                        volume -> checkInPlace(context.resources(), volume, backup), () -> checkNew(context, name)));
    }

    private static OptionalInt diskOf(StoredBackup backup, Set<String> volumes) {
        return IntStream.range(0, backup.getVolumesCount())
                .filter(disk -> volumes.contains(backup.getVolumes(disk)))
                .findFirst();
    }

    /** A worker's kernel must not mount a file system that a virtual machine has made. */
    private static void checkInPlace(Resources resources, PlacedVolume volume, StoredBackup backup) {
        requireIdle(resources, volume.resource());
        if (backup.getMachine()
                && !volume.isDiskOfMachine(resources)
                && volume.spec().untrusted().isEmpty()) {
            throw DataReplacement.notInPlace("The backup has the disk of a virtual machine.");
        }
    }

    private static void checkNew(CommandContext context, String name) {
        context.actor().require(TokenScope.Verb.CREATE, GuestKinds.VOLUME.plural());
        FieldChecks.name("name", name);
        if (context.resources().named(GuestKinds.VOLUME, name).isPresent()) {
            throw CommandPreconditions.conflict(
                    "name_taken", "Volume '%s' exists. Restore it in place, or under another name.".formatted(name));
        }
    }

    private ApiResponse start(
            ApiCall call, Kind kind, String type, String subject, Record parameters, Consumer<CommandContext> check) {
        var start = new StartOperation(ids.id(), type, subject, parameters);
        return executor.accept(
                call, new KindCommand(CoreKinds.OPERATION, "start", kind.word() + ".restore", context -> {
                    context.actor().require(TokenScope.Verb.UPDATE, GuestKinds.REPOSITORY.plural());
                    FeatureLevel.of(context.resources().view()).require(3, "This restore");
                    check.accept(context);
                    CommandPlan plan = start.plan(context);
                    plan.builder().expectUnchanged(Key.specPrefix(CoreKinds.OPERATION));
                    return plan;
                }));
    }
}
