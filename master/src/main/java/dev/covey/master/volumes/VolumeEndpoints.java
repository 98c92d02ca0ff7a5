package dev.covey.master.volumes;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.DisplayNames;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.ids.IdGenerator;
import java.util.List;
import java.util.stream.Stream;

/** REST endpoints for volumes and their snapshots. */
public record VolumeEndpoints(CommandExecutor executor, ListHandler lists, IdGenerator ids) {

    private static final String TAG = "volumes";
    private static final String ALL = ApiEndpoint.SELF + "/volumes";
    private static final String ONE = ALL + "/{volume}";
    private static final String SNAPSHOT = ONE + "/snapshots/{snapshot}";
    private static final QueryParameter FORCE = QueryParameter.flag("force", "Deletes it even if it holds data.");

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return Stream.concat(volumeEndpoints().stream(), operationEndpoints().stream())
                .toList();
    }

    private List<ApiEndpoint> volumeEndpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.pages(TAG, "Lists volumes, by name.", VolumeView.class),
                        call -> lists.of(call, Kind.VOLUME)),
                ApiEndpoint.reads(
                        ONE,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Returns a volume.", VolumeView.class),
                        this::get),
                write(
                        RequestMethod.POST,
                        ALL,
                        EndpointDoc.creates(
                                TAG, "Creates a volume.", CreateVolume.CreateVolumeRequest.class, VolumeView.class),
                        this::create),
                write(
                        RequestMethod.PATCH,
                        ONE,
                        EndpointDoc.takes(
                                        TAG,
                                        "Grows a volume or changes its replication.",
                                        ChangeVolume.UpdateVolumeRequest.class,
                                        VolumeView.class)
                                .conditional(),
                        this::change),
                write(
                        RequestMethod.DELETE,
                        ONE,
                        EndpointDoc.noContent(TAG, "Deletes a volume.")
                                .with(FORCE)
                                .conditional(),
                        this::delete),
                write(
                        RequestMethod.POST,
                        ONE + ":attach",
                        EndpointDoc.takes(
                                TAG,
                                "Attaches a volume to an instance.",
                                AttachVolume.AttachVolumeRequest.class,
                                VolumeView.class),
                        this::attach),
                write(
                        RequestMethod.POST,
                        ONE + ":detach",
                        EndpointDoc.reads(TAG, "Detaches a volume from its instance.", VolumeView.class),
                        call -> executor.change(call, new DetachVolume(call.variable("volume")))));
    }

    private List<ApiEndpoint> operationEndpoints() {
        return List.of(
                write(
                        RequestMethod.POST,
                        ONE + ":replicate",
                        starts("Updates a volume's replica now."),
                        call -> start(call, VolumeAction.REPLICATE, "")),
                write(
                        RequestMethod.POST,
                        ONE + "/snapshots",
                        starts("Takes a snapshot of a volume.", EndpointDoc.Payload.of(VolumeSnapshotRequest.class)),
                        this::snapshot),
                write(
                        RequestMethod.POST,
                        SNAPSHOT + ":rollback",
                        starts("Returns a volume to a snapshot's data."),
                        call -> start(call, VolumeAction.ROLL_BACK, call.variable("snapshot"))),
                write(
                        RequestMethod.DELETE,
                        SNAPSHOT,
                        starts("Deletes a snapshot."),
                        call -> start(call, VolumeAction.DELETE_SNAPSHOT, call.variable("snapshot"))));
    }

    private static ApiEndpoint write(RequestMethod method, String path, EndpointDoc doc, EndpointHandler handler) {
        return ApiEndpoint.writes(method, path, AccessLevel.ADMIN, doc, handler);
    }

    private static EndpointDoc starts(String summary) {
        return starts(summary, EndpointDoc.Payload.NONE);
    }

    static EndpointDoc starts(String summary, EndpointDoc.Payload request) {
        return new EndpointDoc(TAG, summary, request, 202, EndpointDoc.Payload.of(OperationView.class));
    }

    private ApiResponse get(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(Type.VOLUME, call.variable("volume")));
    }

    private ApiResponse create(ApiCall call) {
        return executor.create(call, new CreateVolume(call.body(CreateVolume.CreateVolumeRequest.class)));
    }

    private ApiResponse change(ApiCall call) {
        return executor.change(
                call,
                new ChangeVolume(
                        call.variable("volume"), call.ifMatch(), call.body(ChangeVolume.UpdateVolumeRequest.class)));
    }

    private ApiResponse delete(ApiCall call) {
        return executor.finish(call, new DeleteVolume(call.variable("volume"), call.ifMatch(), FORCE.isSet(call)));
    }

    private ApiResponse attach(ApiCall call) {
        return executor.change(
                call, new AttachVolume(call.variable("volume"), call.body(AttachVolume.AttachVolumeRequest.class)));
    }

    private ApiResponse snapshot(ApiCall call) {
        return start(
                call,
                VolumeAction.SNAPSHOT,
                DisplayNames.normalized(call.body(VolumeSnapshotRequest.class).name()));
    }

    private ApiResponse start(ApiCall call, VolumeAction action, String snapshot) {
        return executor.accept(call, new StartVolumeAction(ids.id(), action, call.variable("volume"), snapshot));
    }

    /**
     * The request to take a snapshot.
     *
     * @param name The snapshot's name.
     */
    record VolumeSnapshotRequest(String name) {}
}
