package dev.covey.master.guests.archives;

import dev.covey.master.guests.instances.tasks.InstanceOutputRelay;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.BlobChunks;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.requests.UploadQueues;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The REST endpoints that clone, export and import instances. */
public record ArchiveEndpoints(CommandExecutor executor, NodeRequestBroker broker, StoreSealer seals, IdGenerator ids) {
    private static final String TAG = "instances";
    private static final String ONE = ApiEndpoint.SELF + "/instances/{instance}";
    private static final String IMPORTS = ApiEndpoint.SELF + "/instance-imports";
    private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration START_PAUSE = Duration.ofMillis(100);

    /**
     * The request to import an instance.
     *
     * @param target The instance to create.
     * @param bytes The size of the archive.
     */
    record ImportInstanceRequest(CopyInstanceRequest target, long bytes) {}

    /** How many bytes of the archive have arrived; the next chunk starts there. */
    record ImportProgressView(long arrived) {}

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                starts(
                        ONE + ":clone",
                        TAG,
                        "Copies an instance with its volumes.",
                        CopyInstanceRequest.class,
                        this::duplicate),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":export",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                TAG,
                                "Sends an instance with its volumes and secrets as a .tar.gz file,"
                                        + " in events like those of a command.",
                                EndpointDoc.Payload.NONE,
                                200,
                                EndpointDoc.Payload.of(SseWriter.TYPE)),
                        this::export),
                starts(
                        IMPORTS,
                        TAG,
                        "Creates an instance from an exported file. Upload the file separately.",
                        ImportInstanceRequest.class,
                        this::begin),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        IMPORTS + "/{operation}/content",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                        TAG,
                                        "Uploads up to 256 KiB of the file.",
                                        EndpointDoc.Payload.of("application/octet-stream"),
                                        200,
                                        EndpointDoc.Payload.of(ImportProgressView.class))
                                .with(BlobChunks.OFFSET)
                                .withoutPlan(),
                        this::upload));
    }

    /** Returns an endpoint that starts an operation. */
    public static ApiEndpoint starts(
            String path, String tag, String summary, Class<?> request, EndpointHandler handler) {
        return ApiEndpoint.writes(
                RequestMethod.POST,
                path,
                AccessLevel.OPERATOR,
                new EndpointDoc(
                        tag,
                        summary,
                        EndpointDoc.Payload.of(request),
                        202,
                        EndpointDoc.Payload.of(OperationView.class)),
                handler);
    }

    /** Returns the response that forwards a worker's output. */
    public static ApiResponse relay(NodeRequestBroker.ActiveRequest request) {
        return ApiResponse.stream(SseWriter.TYPE, out -> new InstanceOutputRelay(request, new SseWriter(out)).pass());
    }

    private ApiResponse duplicate(ApiCall call) {
        var source = InstanceManifest.find(executor.reader().local(), call.variable("instance"));
        CopyInstanceRequest target = call.body(CopyInstanceRequest.class);
        boolean machine = source.spec().options().machine().isPresent();
        var parameters = new InstanceCopyJob.CloneParameters(target, machine, source.id());
        return executor.accept(call, target.start(ids.id(), InstanceCopyJob.CLONE, "clone", parameters));
    }

    private ApiResponse export(ApiCall call) {
        Resources resources = executor.reader().local();
        var instance = InstanceManifest.find(resources, call.variable("instance"));
        var _ = executor.execute(call, new RecordDownload(instance.key(), "instance '%s'".formatted(instance.name())));
        return relay(InstanceManifest.source(resources, instance.id(), seals).start(broker));
    }

    private ApiResponse begin(ApiCall call) {
        var body = call.body(ImportInstanceRequest.class);
        FieldChecks.range("bytes", body.bytes(), 1, VolumeSpec.MAX_BYTES);
        var parameters = new InstanceCopyJob.ImportParameters(body.target(), body.bytes());
        return executor.accept(call, body.target().start(ids.id(), InstanceCopyJob.IMPORT, "import", parameters));
    }

    private ApiResponse upload(ApiCall call) {
        var operation = executor.reader().local().find(CoreKinds.OPERATION, call.variable("operation"));
        FieldChecks.that(
                operation.spec().type().equals(InstanceCopyJob.IMPORT), "operation", "an import", operation.name());
        operation.status().filter(status -> status.state().ended()).ifPresent(status -> {
            throw CommandPreconditions.conflict("import_ended", "The import has ended: " + status.result());
        });
        long offset = BlobChunks.offset(call);
        Optional<UploadQueues.Upload> upload = broker.uploads().of(operation.id());
        if (upload.isEmpty()) {
            TaskRunner.pause(START_PAUSE); // the operation is starting or ending
            return ApiResponse.json(new ImportProgressView(offset));
        }
        try {
            return ApiResponse.json(new ImportProgressView(
                    upload.get().offer(offset, call.request().body(), CHUNK_TIMEOUT)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Unavailable("This master is shutting down.", CHUNK_TIMEOUT));
        }
    }
}
