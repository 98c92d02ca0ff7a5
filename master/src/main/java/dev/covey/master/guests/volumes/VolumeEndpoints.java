package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.volumes.AttachVolume.AttachVolumeRequest;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.DisplayNames;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** REST endpoints for volumes and their snapshots. */
public record VolumeEndpoints(CommandExecutor executor, KindEndpoints kinds, IdGenerator ids) {

    private static final String TAG = "volumes";
    private static final String ALL = ApiEndpoint.SELF + "/volumes";
    private static final String ONE = ALL + "/{volume}";
    private static final String SNAPSHOT = ONE + "/snapshots/{snapshot}";
    private static final String OF_INSTANCE = ApiEndpoint.SELF + "/instances/{instance}/volume-snapshots";

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return Stream.concat(kinds.of(declare()).stream(), operationEndpoints().stream())
                .toList();
    }

    /** A volume needs its image only until it has the content. */
    private static String awaitedImage(Resource<VolumeSpec, VolumeStatus> volume, Resources resources) {
        return PlacedVolume.of(resources, volume).location().provisioned()
                        || volume.spec().inTrash()
                ? ""
                : volume.spec().origin().image();
    }

    /** Returns the declaration. */
    public static ResourceKind<VolumeSpec, VolumeStatus> declare() {
        return ResourceKind.of(GuestKinds.VOLUME, VolumeView.class, VolumeView::of)
                .writtenBy(AccessLevel.OPERATOR)
                .only(volume -> !volume.inTrash())
                .refersTo(GuestKinds.POOL, VolumeSpec::pool)
                .refersTo(GuestKinds.IMAGE, VolumeEndpoints::awaitedImage)
                .settings(ResourceSettings.mapped(VolumeSettings.class, new VolumeMapping()))
                .updateSummary("Grows or renames a volume, or changes its replication.")
                .write(
                        new Verb(
                                "delete",
                                "Moves a detached volume to the trash, with its snapshots and its replica.",
                                "is in the trash",
                                "Undo this with: covey trash restore volume/%s",
                                false),
                        write -> new DeleteVolume(write.target()))
                .write(
                        "attach",
                        "Attaches a volume to an instance.",
                        AttachVolumeRequest.class,
                        write -> new AttachVolume(write.target(), write.body(AttachVolumeRequest.class)))
                .write(
                        "detach",
                        "Detaches a volume from all of its instances.",
                        write -> new DetachVolume(write.target()))
                .write(
                        "recover",
                        "Chooses the copy from which a volume continues after a restore of the cluster.",
                        RecoverVolume.RecoverVolumeRequest.class,
                        write ->
                                new RecoverVolume(write.target(), write.body(RecoverVolume.RecoverVolumeRequest.class)))
                .columns(
                        "Manages volumes: disks that outlive instances.",
                        Column.of("State", "status.state"),
                        Column.of("Why", "status.why"),
                        Column.text("Size", "{bytes:capacity}[ ({grows:sparse, grows by itself/})]"),
                        Column.text("Used", "{usedBytes:capacity}[ of {maxBytes:capacity}]"),
                        Column.of("Worker", "status.nodeName"),
                        Column.text("Pool", "{pool}[ ({shared:shared/})]"),
                        Column.text("Instance", "{instanceName}[ at {path}][, and {sharedWith}]")
                                .orElse("none"),
                        Column.of(
                                        "Replica",
                                        "replication",
                                        "on {nodeName}, every {everySeconds:seconds}, losing at most {maxDataLossMinutes} min[, with data from {dataFrom:date}]")
                                .detail(),
                        Column.of("Verified", "replication", "{verifiedAt:date}")
                                .detail(),
                        Column.of("Last failover", "status.failover", "{at:date}[, to data from {dataFrom:date}]")
                                .detail(),
                        Column.of("Snapshots", "snapshots", "{name} ({at:date})")
                                .detail());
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
                        ONE + ":verify",
                        starts("Compares all of a volume with its replica, and repairs the replica."),
                        call -> start(call, VolumeAction.VERIFY, "")),
                write(
                        RequestMethod.POST,
                        OF_INSTANCE,
                        starts(
                                "Takes a snapshot of all volumes of an instance, at one moment.",
                                EndpointDoc.Payload.of(VolumeSnapshotRequest.class)),
                        call -> startOnInstance(call, VolumeAction.SNAPSHOT, newName(call))),
                write(
                        RequestMethod.POST,
                        OF_INSTANCE + "/{snapshot}:rollback",
                        starts("Returns all volumes of an instance to a snapshot's data."),
                        call -> startOnInstance(call, VolumeAction.ROLL_BACK, call.variable("snapshot"))),
                write(
                        RequestMethod.DELETE,
                        OF_INSTANCE + "/{snapshot}",
                        starts("Deletes a snapshot of an instance."),
                        call -> startOnInstance(call, VolumeAction.DELETE_SNAPSHOT, call.variable("snapshot"))),
                write(
                        RequestMethod.POST,
                        ONE + "/snapshots",
                        starts("Takes a snapshot of a volume.", EndpointDoc.Payload.of(VolumeSnapshotRequest.class)),
                        call -> start(call, VolumeAction.SNAPSHOT, newName(call))),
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
        return ApiEndpoint.writes(method, path, AccessLevel.OPERATOR, doc, handler);
    }

    private static EndpointDoc starts(String summary) {
        return starts(summary, EndpointDoc.Payload.NONE);
    }

    private static EndpointDoc starts(String summary, EndpointDoc.Payload request) {
        return new EndpointDoc(TAG, summary, request, 202, EndpointDoc.Payload.of(OperationView.class));
    }

    private static String newName(ApiCall call) {
        return DisplayNames.normalized(call.body(VolumeSnapshotRequest.class).name());
    }

    private ApiResponse startOnInstance(ApiCall call, VolumeAction action, String snapshot) {
        var asked = new VolumeAction.Parameters("", snapshot, Optional.of(call.variable("instance")));
        return executor.accept(call, new StartVolumeAction(ids.id(), action, asked));
    }

    private ApiResponse start(ApiCall call, VolumeAction action, String snapshot) {
        var asked = new VolumeAction.Parameters(call.variable("volume"), snapshot, Optional.empty());
        return executor.accept(call, new StartVolumeAction(ids.id(), action, asked));
    }

    /**
     * The request to take a snapshot.
     *
     * @param name The snapshot's name.
     */
    record VolumeSnapshotRequest(String name) {}
}
