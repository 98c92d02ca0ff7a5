package dev.covey.master.cluster.backups;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.runtime.ids.IdGenerator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** REST endpoints for listing, scheduling and starting backups. */
public final class BackupEndpoints {

    private static final String TAG = "backups";
    private static final String ALL = SELF + "/backups";

    private final CommandExecutor executor;
    private final BackupLister files;
    private final StoreSealer seals;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public BackupEndpoints(CommandExecutor executor, BackupLister files, StoreSealer seals, IdGenerator ids) {
        this.executor = executor;
        this.files = files;
        this.seals = seals;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.live(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(
                                TAG,
                                "Returns the backup destination, the schedule and the existing" + " backups.",
                                BackupsView.class),
                        this::show),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Updates the backup destination and schedule.",
                                UpdateBackupScheduleRequest.class,
                                ClusterSpec.class),
                        this::change),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        new EndpointDoc(
                                TAG,
                                "Starts a backup.",
                                EndpointDoc.Payload.of(StartBackupRequest.class),
                                202,
                                EndpointDoc.Payload.of(OperationView.class)),
                        this::save));
    }

    private ApiResponse show(ApiCall call) {
        ReadResult result = executor.reading(call);
        BackupHistory saved = BackupHistory.of(result.resources());
        var schedule = saved.schedule();
        var access = schedule.flatMap(BackupSchedule::access);
        List<BackupSchedule.BackupPlace> places =
                schedule.map(BackupSchedule::places).orElse(List.of());
        List<BackupLister.Found> found = places.stream()
                .map(place -> files.of(result.resources().needOwnCluster(), place))
                .toList();
        List<BackupFile> items = IntStream.range(0, places.size())
                .boxed()
                .flatMap(i -> found.get(i).files().stream()
                        .map(file -> new BackupFile(
                                file.name().toString(),
                                file.name().savedAt(),
                                file.bytes(),
                                places.get(i).to())))
                .toList();
        Optional<String> error = found.stream()
                .map(BackupLister.Found::error)
                .filter(why -> !why.isEmpty())
                .findFirst();

        return result.mark(ApiResponse.json(new BackupsView(
                schedule.map(BackupSchedule::to),
                schedule.map(BackupSchedule::everyHours),
                schedule.flatMap(BackupSchedule::at),
                schedule.map(BackupSchedule::keep),
                schedule.filter(each -> each.selection().enabled()).isPresent(),
                schedule.map(each -> each.selection().excluded()).orElse(List.of()),
                access.map(each -> each.endpoint()),
                access.map(each -> each.region()),
                schedule.flatMap(BackupSchedule::second).map(SecondDestinationView::of),
                // The directory of a new active master lacks the backups that the last one has written.
                saved.lastGood().filter(_ -> !items.isEmpty() || error.isPresent()),
                saved.next(),
                error.or(saved::failure).orElse(""),
                items)));
    }

    private ApiResponse change(ApiCall call) {
        var body = call.body(UpdateBackupScheduleRequest.class);
        var settings = new ChangeBackups.Settings(
                new ChangeBackups.DestinationRequest(
                        body.to(), body.endpoint(), body.region(), body.accessKey(), body.secretKey()),
                body.second(),
                body.everyHours(),
                body.keep(),
                body.passphrase(),
                body.at(),
                body.savesData(),
                body.excluded());
        String cluster = executor.reader().local().needOwnCluster().id();
        Map<String, String> mounts = new HashMap<>();
        body.to().ifPresent(to -> addMountPoint("to", to, mounts));
        body.second()
                .flatMap(ChangeBackups.DestinationRequest::to)
                .filter(to -> !to.isEmpty())
                .ifPresent(to -> addMountPoint("second.to", to, mounts));
        return executor.change(
                call, new ChangeBackups(cluster, settings, to -> Optional.ofNullable(mounts.get(to)), seals));
    }

    private static void addMountPoint(String field, String to, Map<String, String> mounts) {
        BackupSchedule.checkDestination(field, to);
        if (to.startsWith("/")) {
            MountTable table = MountTable.read();
            FieldChecks.require(
                    table.takesFiles(Path.of(to)), field, "is in a file system that Covey cannot write to.");
            FieldChecks.require(
                    Stream.iterate(Path.of(to), Objects::nonNull, Path::getParent)
                            .noneMatch(Files::isRegularFile),
                    field,
                    "is a file or lies in one. It must be a directory.");
            table.ownMountPoint(Path.of(to)).ifPresent(point -> mounts.put(to, point));
        }
    }

    private ApiResponse save(ApiCall call) {
        var body = call.body(StartBackupRequest.class);
        StartBackup start = new StartBackup(ids.id(), body.to());
        return executor.accept(call, start);
    }

    /**
     * The request to update the backup schedule.
     *
     * @param to A directory on the active master, or s3://BUCKET/PREFIX.
     * @param everyHours 0 for on demand only.
     * @param at A time of day at which a backup begins, such as 03:30, in the cluster's time zone; empty for any.
     * @param keep How many of the newest backups of the cluster's records stay, and for how many days the last one.
     * @param savesData Whether projects, instances, volumes and images are saved too. Default: true.
     * @param excluded Names of projects, instances, detached volumes and images that are not saved.
     * @param passphrase Encrypts the backups; a restore needs it.
     * @param endpoint For a bucket: the URL of its service. Default: Amazon S3.
     * @param region For a bucket: its region.
     * @param accessKey For a bucket: the id of the access key.
     * @param secretKey For a bucket: the secret key.
     * @param second Another destination, which gets the same backups.
     */
    record UpdateBackupScheduleRequest(
            Optional<String> to,

            @IntRange(min = 0, max = BackupSchedule.MAX_HOURS)
            Optional<Integer> everyHours,

            Optional<String> at,

            @IntRange(min = 1, max = BackupSchedule.MAX_KEPT)
            Optional<Integer> keep,

            Optional<Boolean> savesData,
            Optional<List<String>> excluded,

            Optional<String> passphrase,
            @Destination Optional<String> endpoint,
            Optional<String> region,
            Optional<String> accessKey,
            Optional<String> secretKey,
            Optional<ChangeBackups.DestinationRequest> second) {

        @Override
        public String toString() {
            return "UpdateBackupScheduleRequest[redacted]";
        }
    }

    /**
     * The request to start the backup.
     *
     * @param to Default: the scheduled destination.
     */
    record StartBackupRequest(Optional<String> to) {}

    /** The backup schedule and the backups at its destinations. */
    record BackupsView(
            @OmittedIfEmpty Optional<String> to,
            @OmittedIfEmpty Optional<Integer> everyHours,
            @OmittedIfEmpty Optional<String> at,
            @OmittedIfEmpty Optional<Integer> keep,
            boolean savesData,
            List<String> excluded,
            @OmittedIfEmpty Optional<String> endpoint,
            @OmittedIfEmpty Optional<String> region,
            @OmittedIfEmpty Optional<SecondDestinationView> second,
            @OmittedIfEmpty Optional<Instant> lastGoodAt,
            @OmittedIfEmpty Optional<Instant> nextAt,
            String error,
            List<BackupFile> items) {}

    /** The second destination. */
    record SecondDestinationView(
            String to,
            @OmittedIfEmpty Optional<String> endpoint,
            @OmittedIfEmpty Optional<String> region) {
        static SecondDestinationView of(BackupSchedule.BackupPlace place) {
            return new SecondDestinationView(
                    place.to(),
                    place.access().map(BackupSchedule.BucketAccess::endpoint),
                    place.access().map(BackupSchedule.BucketAccess::region));
        }
    }

    /**
     * One stored backup.
     *
     * @param place Its destination.
     */
    record BackupFile(String name, Instant savedAt, long bytes, String place) {}
}
