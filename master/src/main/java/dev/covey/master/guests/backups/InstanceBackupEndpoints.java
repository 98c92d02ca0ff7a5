package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveEndpoints;
import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.archives.CheckedOperation;
import dev.covey.master.guests.archives.CopyInstanceRequest;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.archives.RecordDownload;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.FieldChecks;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.StoredBackup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The REST endpoints that save, list, verify, restore and delete backups of instances. */
public record InstanceBackupEndpoints(
        CommandExecutor executor, NodeRequestBroker broker, StoreSealer seals, IdGenerator ids) {
    /** In the path of one backup, this stands for the repository that has it. */
    private static final String ANY_REPOSITORY = "-";

    private static final String TAG = RepositoryEndpoints.TAG;
    private static final String ALL = RepositoryEndpoints.ONE + "/backups";
    private static final String ONE = ALL + "/{backup}";

    /**
     * The request to back up now.
     *
     * @param instances Names or ids. Default: what the schedule saves, which is all instances and projects unless it
     *     names instances.
     */
    record SaveInstancesRequest(Optional<List<String>> instances) {}

    /**
     * The request for one file of a backup.
     *
     * @param path In a container, or within a virtual machine's file system. A final slash lists a directory.
     * @param volume The volume's name when it was saved. Default: the root disk, or the volume that a container had
     *     mounted there.
     * @param partition Default: the first that has the path.
     */
    record BackupFileRequest(
            String path,
            Optional<String> volume,
            @IntRange(min = 1, max = 128) Optional<Integer> partition) {}

    /**
     * One backup of an instance, which need not exist any longer.
     *
     * @param instance The instance's id.
     * @param vm Whether it is a virtual machine.
     * @param diskBytes The size of its volumes.
     */
    record InstanceBackupView(
            String id, String instance, String instanceName, boolean vm, long diskBytes, Instant savedAt) {

        static InstanceBackupView of(StoredBackup backup) {
            return new InstanceBackupView(
                    backup.getId(),
                    backup.getInstance(),
                    backup.getName(),
                    backup.getMachine(),
                    backup.getDiskBytes(),
                    Instant.ofEpochMilli(backup.getSavedMillis()));
        }
    }

    /** What a backup is of. */
    enum BackupType {
        PROJECT,
        CONTAINER,
        VM,
        VOLUME
    }

    /**
     * One backup of a project, an instance or a detached volume, which need not exist any longer.
     *
     * @param name What it was called then.
     * @param diskBytes The size of its volumes.
     */
    record RepositoryItemView(String id, BackupType type, String name, long diskBytes, Instant savedAt) {
        static RepositoryItemView of(StoredBackup backup) {
            BackupType ofInstance = backup.getMachine() ? BackupType.VM : BackupType.CONTAINER;
            BackupType ofOther = BackupOwners.isOfProject(backup) ? BackupType.PROJECT : BackupType.VOLUME;
            return new RepositoryItemView(
                    backup.getId(),
                    BackupOwners.isOfInstance(backup) ? ofInstance : ofOther,
                    backup.getName(),
                    backup.getDiskBytes(),
                    Instant.ofEpochMilli(backup.getSavedMillis()));
        }
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                new ApiEndpoint(
                        HttpRoute.of(RequestMethod.GET, RepositoryEndpoints.ONE + "/contents"),
                        AccessLevel.VIEWER,
                        ForwardingPolicy.ACTIVE,
                        EndpointDoc.lists(
                                TAG,
                                "Lists the backups of projects, instances and volumes in a repository, newest first.",
                                RepositoryItemView.class),
                        call -> list(
                                call,
                                backup -> BackupOwners.isOfInstance(backup)
                                        || BackupOwners.isOfProject(backup)
                                        || BackupOwners.isOfVolume(backup),
                                RepositoryItemView::of)),
                new ApiEndpoint(
                        HttpRoute.of(RequestMethod.GET, ALL),
                        AccessLevel.VIEWER,
                        ForwardingPolicy.ACTIVE,
                        EndpointDoc.lists(
                                TAG,
                                "Lists the backups of instances in a repository, newest first.",
                                InstanceBackupView.class),
                        call -> list(call, BackupOwners::isOfInstance, InstanceBackupView::of)),
                new ApiEndpoint(
                        HttpRoute.of(RequestMethod.GET, ONE),
                        AccessLevel.VIEWER,
                        ForwardingPolicy.ACTIVE,
                        EndpointDoc.reads(
                                TAG,
                                "Returns one backup. An instance's name stands for its newest backup.",
                                InstanceBackupView.class),
                        call -> ApiResponse.json(
                                InstanceBackupView.of(choose(call, false).backup()))),
                ArchiveEndpoints.starts(ALL, TAG, "Backs up now.", SaveInstancesRequest.class, this::save),
                bodiless(
                        RequestMethod.POST,
                        RepositoryEndpoints.ONE + ":verify",
                        "Reads and checks all data in a repository.",
                        call -> start(call, RepositoryJob.Action.VERIFY, List.of())),
                bodiless(RequestMethod.DELETE, ONE, "Deletes a backup, by its id.", this::delete),
                ArchiveEndpoints.starts(
                        ONE + ":restore",
                        TAG,
                        "Creates an instance from a backup. An instance's name stands for its" + " newest backup.",
                        CopyInstanceRequest.class,
                        this::restore),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":read",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                TAG,
                                "Sends one file of a backup, in events like those of a command.",
                                EndpointDoc.Payload.of(BackupFileRequest.class),
                                200,
                                EndpointDoc.Payload.of(SseWriter.TYPE)),
                        this::read));
    }

    private static ApiEndpoint bodiless(RequestMethod method, String path, String summary, EndpointHandler handler) {
        return ApiEndpoint.writes(
                method,
                path,
                AccessLevel.OPERATOR,
                new EndpointDoc(
                        TAG, summary, EndpointDoc.Payload.NONE, 202, EndpointDoc.Payload.of(OperationView.class)),
                handler);
    }

    private BackupRepository repository(ApiCall call) {
        return BackupRepository.find(executor.reader().local(), call.variable("repository"));
    }

    private <V extends Record> ApiResponse list(
            ApiCall call, Predicate<StoredBackup> wanted, Function<StoredBackup, V> view) {
        Resources resources = executor.reader().local();
        List<V> all = repository(call).backups(resources, broker, seals).stream()
                .filter(wanted)
                .map(view)
                .toList();
        return ApiResponse.json(new ResourceList<>(
                ListHandler.select(call, all), resources.view().revision()));
    }

    /** A backup, and the name of its repository. */
    private record Chosen(String repository, StoredBackup backup) {}

    /** Finds the backup that a call names, which is an instance's unless {@code ofAnyKind} is true. */
    private Chosen choose(ApiCall call, boolean ofAnyKind) {
        String wanted = call.variable("backup");
        var found = RepositoryArchives.search(
                executor.reader().local(),
                Optional.of(call.variable("repository")).filter(name -> !name.equals(ANY_REPOSITORY)),
                each -> BackupOwners.isOfInstance(each)
                        ? each.getId().equals(wanted) || each.getName().equalsIgnoreCase(wanted)
                        : ofAnyKind && each.getId().equals(wanted),
                broker,
                seals);
        return new Chosen(
                found.repository().name(),
                found.newest("There is no backup%s with the name or the id '%s'."
                        .formatted(ofAnyKind ? "" : " of an instance", wanted)));
    }

    private ApiResponse save(ApiCall call) {
        List<String> names = call.body(SaveInstancesRequest.class).instances().orElse(List.of());
        FieldChecks.maxCount("instances", names.size(), RepositorySchedule.MAX_INSTANCES);
        Resources resources = executor.reader().local();
        List<String> instances = names.stream()
                .map(name -> InstanceManifest.find(resources, name).id())
                .toList();
        return start(call, RepositoryJob.Action.SAVE, instances);
    }

    private ApiResponse delete(ApiCall call) {
        Chosen chosen = choose(call, true);
        String id = chosen.backup().getId();
        FieldChecks.that(id.equals(call.variable("backup")), "backup", "the id of a backup", call.variable("backup"));
        return start(
                call,
                RepositoryJob.Action.DELETE,
                new RepositoryJob.Parameters(chosen.repository(), List.of(), Optional.of(id), false));
    }

    private ApiResponse start(ApiCall call, RepositoryJob.Action action, List<String> instances) {
        return start(
                call,
                action,
                new RepositoryJob.Parameters(repository(call).name(), instances, Optional.empty(), false));
    }

    private ApiResponse start(ApiCall call, RepositoryJob.Action action, RepositoryJob.Parameters parameters) {
        String name = parameters.repository();
        // The repository must not be removed meanwhile.
        return executor.accept(
                call,
                new CheckedOperation(
                        "start", new StartOperation(ids.id(), action.type, name, parameters), (resources, builder) -> {
                            var found = resources.find(GuestKinds.REPOSITORY, name);
                            builder.expect(found.key().specRow(), found.revision());
                        }));
    }

    private ApiResponse restore(ApiCall call) {
        CopyInstanceRequest target = call.body(CopyInstanceRequest.class);
        Chosen chosen = choose(call, false);
        StoredBackup backup = chosen.backup();
        var parameters =
                new RepositoryJob.RestoreParameters(target, backup.getMachine(), chosen.repository(), backup.getId());
        return executor.accept(call, target.start(ids.id(), RepositoryJob.RESTORE, "restore", parameters));
    }

    private ApiResponse read(ApiCall call) {
        var body = call.body(BackupFileRequest.class);
        FieldChecks.that(
                body.path().startsWith("/") && InstanceSpec.isText(body.path()),
                "path",
                "an absolute path such as /etc/hosts",
                body.path());
        Resources resources = executor.reader().local();
        Chosen chosen = choose(call, true);
        BackupRepository repository = BackupRepository.find(resources, chosen.repository());
        String id = chosen.backup().getId();
        var _ = executor.execute(
                call, new RecordDownload(resources.needOwnCluster().key(), "a file of backup " + id));
        ArchiveTransfer.End source = repository.source(repository.worker(resources), id, seals);
        var file = ArchiveRequest.FileSink.newBuilder()
                .setPath(body.path())
                .setVolume(body.volume().orElse(""))
                .setPartition(body.partition().orElse(0));
        return ArchiveEndpoints.relay(new ArchiveTransfer.End(
                        source.node(),
                        source.request().toBuilder().setFile(file).build())
                .start(broker));
    }
}
