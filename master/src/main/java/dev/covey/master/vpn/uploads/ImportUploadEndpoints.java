package dev.covey.master.vpn.uploads;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.BlobChunks;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.resource.TimeOrderedIds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The endpoints of {@link ImportUploads}. A master without the importer does not serve them. Thread-safe. */
public record ImportUploadEndpoints(CommandExecutor executor, Optional<ImportUploads> importer) {
    private static final String TAG = "imports";
    private static final String PATH = ApiEndpoint.SELF + "/imports/{upload}";

    /** Half of what a forwarding master waits. */
    private static final Duration WAIT = Duration.ofSeconds(10);

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        var write = new EndpointDoc(
                TAG,
                "Uploads up to 256 KiB of a panel's file, under a random id of your choice. Files are kept for an hour, or until another upload begins.",
                EndpointDoc.Payload.of("application/octet-stream"),
                204,
                EndpointDoc.Payload.NONE);
        var run = new EndpointDoc(
                TAG,
                "Starts to plan or to import the uploaded files.",
                EndpointDoc.Payload.of(ImportUploads.RunImportRequest.class),
                204,
                EndpointDoc.Payload.NONE);
        var read = EndpointDoc.reads(
                TAG,
                "Shows the last run, after waiting up to 10 seconds for its end.",
                ImportUploads.ImportRunView.class);
        var delete = EndpointDoc.noContent(TAG, "Cancels a run, and deletes the uploaded files.");
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        PATH + "/files/{file}",
                        AccessLevel.ADMIN,
                        write.with(BlobChunks.OFFSET).withoutPlan(),
                        this::write),
                ApiEndpoint.writes(RequestMethod.POST, PATH + ":run", AccessLevel.ADMIN, run.withoutPlan(), this::run),
                ApiEndpoint.live(
                        PATH,
                        AccessLevel.ADMIN,
                        read,
                        call -> ApiResponse.json(uploads().await(id(call), WAIT))),
                ApiEndpoint.writes(RequestMethod.DELETE, PATH, AccessLevel.ADMIN, delete.withoutPlan(), this::delete));
    }

    private ApiResponse write(ApiCall call) {
        uploads()
                .write(
                        id(call),
                        call.variable("file"),
                        BlobChunks.offset(call),
                        call.request().body());
        return ApiResponse.empty();
    }

    private ApiResponse run(ApiCall call) {
        var request = call.body(ImportUploads.RunImportRequest.class);
        uploads().start(id(call), request, () -> {
            if (request.apply()) {
                executor.execute(call, audit(request.name().orElse(request.software())));
            }
        });
        return ApiResponse.empty();
    }

    /** The importer writes as root of this master, so the log must say who has started it. */
    private static Command audit(String panel) {
        return new KindCommand(CoreKinds.CLUSTER, "import", context -> {
            Key cluster = context.resources().needOwnCluster().key();
            String text = "%s has started to import the panel '%s'."
                    .formatted(context.actor().name(), panel);
            var event = new EventSpec(EventSpec.Severity.NOTICE, "import_started", cluster.toString(), text);
            String id = TimeOrderedIds.id(context.now(), context.ids());
            return CommandPlan.of(context.newTransaction().event(id, context.now(), event), cluster, "panel " + panel);
        });
    }

    private ApiResponse delete(ApiCall call) {
        uploads().delete(id(call));
        return ApiResponse.empty();
    }

    private ImportUploads uploads() {
        return importer.orElseThrow(HttpErrors::noSuchPath);
    }

    private static String id(ApiCall call) {
        return call.variable("upload");
    }
}
