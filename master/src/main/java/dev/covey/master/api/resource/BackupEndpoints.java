package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.IntRange;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.OmittedIfEmpty;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.backup.SavedFiles;
import dev.covey.master.backup.record.SaveRecord;
import dev.covey.master.command.Seals;
import dev.covey.master.command.fleet.ChangeBackups;
import dev.covey.master.command.work.StartBackup;
import dev.covey.model.BackupSchedule;
import dev.covey.model.ClusterSpec;
import dev.covey.runtime.ids.IdGenerator;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** REST endpoints for listing, scheduling and starting backups. */
public final class BackupEndpoints {

    private static final String TAG = "backups";
    private static final String ALL = SELF + "/backups";

    private final Desk desk;
    private final SavedFiles files;
    private final Seals seals;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public BackupEndpoints(Desk desk, SavedFiles files, Seals seals, IdGenerator ids) {
        this.desk = desk;
        this.files = files;
        this.seals = seals;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        ALL,
                        Access.VIEWER,
                        Doc.reads(
                                TAG,
                                "Returns the backup destination, the schedule and the existing"
                                        + " backups.",
                                BackupsView.class),
                        this::show),
                Endpoint.writes(
                        Method.PATCH,
                        ALL,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Updates the backup destination and schedule.",
                                UpdateBackupScheduleRequest.class,
                                ClusterSpec.class),
                        this::change),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Starts a backup.",
                                Doc.Payload.of(StartBackupRequest.class),
                                202,
                                Doc.Payload.of(OperationView.class)),
                        this::save));
    }

    private Response show(Call call) {
        Reading reading = desk.reading(call);
        SaveRecord saved = SaveRecord.of(reading.resources());
        var schedule = saved.schedule();
        var access = schedule.flatMap(BackupSchedule::access);
        SavedFiles.Found found = files.of(reading.resources().needOwnCluster());
        var items =
                found.files().stream()
                        .map(
                                file ->
                                        new BackupFile(
                                                file.name().toString(),
                                                file.name().savedAt(),
                                                file.bytes()))
                        .toList();
        return reading.mark(
                Response.json(
                        new BackupsView(
                                schedule.map(BackupSchedule::to),
                                schedule.map(BackupSchedule::everyHours),
                                schedule.map(BackupSchedule::keep),
                                access.map(each -> each.endpoint()),
                                access.map(each -> each.region()),
                                saved.lastGood(),
                                saved.next(),
                                found.trouble(),
                                items)));
    }

    private Response change(Call call) {
        var body = call.body(UpdateBackupScheduleRequest.class);
        ChangeBackups.Wish wish =
                new ChangeBackups.Wish(
                        body.to(),
                        body.everyHours(),
                        body.keep(),
                        body.passphrase(),
                        new ChangeBackups.Bucket(
                                body.endpoint(),
                                body.region(),
                                body.accessKey(),
                                body.secretKey()));
        String cluster = desk.reader().local().needOwnCluster().id();
        return desk.change(call, new ChangeBackups(cluster, wish, seals));
    }

    private Response save(Call call) {
        var body = call.body(StartBackupRequest.class);
        StartBackup start = new StartBackup(ids.id(), body.to());
        return desk.accept(call, start);
    }

    /** The request to update the backup schedule. */
    record UpdateBackupScheduleRequest(
            Optional<String> to,
            @IntRange(min = 0, max = BackupSchedule.MAX_HOURS) Optional<Integer> everyHours,
            @IntRange(min = 1, max = BackupSchedule.MAX_KEPT) Optional<Integer> keep,
            Optional<String> passphrase,
            Optional<String> endpoint,
            Optional<String> region,
            Optional<String> accessKey,
            Optional<String> secretKey) {

        @Override
        public String toString() {
            return "UpdateBackupScheduleRequest[redacted]";
        }
    }

    /** The request to start the backup. */
    record StartBackupRequest(Optional<String> to) {}

    /** The backup schedule and the backups at its destination. */
    record BackupsView(
            @OmittedIfEmpty Optional<String> to,
            @OmittedIfEmpty Optional<Integer> everyHours,
            @OmittedIfEmpty Optional<Integer> keep,
            @OmittedIfEmpty Optional<String> endpoint,
            @OmittedIfEmpty Optional<String> region,
            @OmittedIfEmpty Optional<Instant> lastGoodAt,
            @OmittedIfEmpty Optional<Instant> nextAt,
            String trouble,
            List<BackupFile> items) {}

    /** One stored backup. */
    record BackupFile(String name, Instant savedAt, long bytes) {}
}
