package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Fields;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.backup.SavedFiles;
import dev.covey.master.backup.record.SaveRecord;
import dev.covey.master.command.Seals;
import dev.covey.master.command.fleet.ChangeBackups;
import dev.covey.master.command.work.StartBackup;
import dev.covey.model.BackupSchedule;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.Ids;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Backups of this cluster. */
public final class BackupEndpoints {

    private static final String TAG = "backups";
    private static final String ALL = SELF + "/backups";

    private final Desk desk;
    private final SavedFiles files;
    private final Seals seals;
    private final Ids ids;

    /** Backups, as far as they lie in the place that was chosen for them. */
    public BackupEndpoints(Desk desk, SavedFiles files, Seals seals, Ids ids) {
        this.desk = desk;
        this.files = files;
        this.seals = seals;
        this.ids = ids;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        ALL,
                        Access.VIEWER,
                        Doc.reads(
                                TAG,
                                "Returns the backup destination, the schedule and the existing"
                                        + " backups.",
                                "Backups"),
                        this::show),
                Endpoint.writes(
                        Method.PATCH,
                        ALL,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Updates the backup destination and schedule.",
                                "BackupsInput",
                                "Cluster"),
                        this::change),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        new Doc(TAG, "Starts a backup.", "NewBackup", 202, "Operation"),
                        this::save));
    }

    private Response show(Call call) {
        Reading reading = desk.reading(call);
        SaveRecord saved = SaveRecord.of(reading.resources());
        ObjectNode shape = Json.object();
        saved.schedule().ifPresent(schedule -> show(shape, schedule));
        saved.lastGood().ifPresent(at -> shape.put("lastGoodAt", at.toString()));
        saved.next().ifPresent(at -> shape.put("nextAt", at.toString()));
        SavedFiles.Found found = files.of(ClusterEndpoints.self(reading.resources()));
        shape.put("trouble", found.trouble());
        ArrayNode items = shape.putArray("items");
        found.files()
                .forEach(
                        file ->
                                items.addObject()
                                        .put("name", file.name().toString())
                                        .put("savedAt", file.name().savedAt().toString())
                                        .put("bytes", file.bytes()));
        return reading.mark(Response.json(shape));
    }

    private static void show(ObjectNode shape, BackupSchedule schedule) {
        shape.put("to", schedule.to());
        shape.put("everyHours", schedule.everyHours());
        shape.put("keep", schedule.keep());
        schedule.access()
                .ifPresent(
                        access ->
                                shape.put("endpoint", access.endpoint())
                                        .put("region", access.region()));
    }

    private Response change(Call call) {
        Fields fields = new Fields(call.request().json());
        ChangeBackups.Wish wish =
                new ChangeBackups.Wish(
                        fields.optionalText("to"),
                        fields.number("everyHours", 0, BackupSchedule.MOST_HOURS),
                        fields.number("keep", 1, BackupSchedule.MOST_KEPT),
                        fields.optionalText("passphrase"),
                        new ChangeBackups.Bucket(
                                fields.optionalText("endpoint"),
                                fields.optionalText("region"),
                                fields.optionalText("accessKey"),
                                fields.optionalText("secretKey")));
        fields.end();
        String cluster = ClusterEndpoints.self(desk.reader().local()).id();
        return desk.change(call, new ChangeBackups(cluster, wish, seals));
    }

    private Response save(Call call) {
        Fields fields = new Fields(call.request().json());
        StartBackup start = new StartBackup(ids.id(), fields.optionalText("to"));
        fields.end();
        return desk.accept(call, start);
    }
}
