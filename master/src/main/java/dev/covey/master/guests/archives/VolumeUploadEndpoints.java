package dev.covey.master.guests.archives;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.guests.volumes.VolumeView;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.BlobChunks;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.UploadPosition;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.UploadStep;
import dev.covey.wire.v1.VolumeRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The REST endpoints through which a client uploads a raw disk into a new volume (decision 129). A master only passes
 * the chunks on, and keeps no state, so an upload outlasts a change of master.
 */
public record VolumeUploadEndpoints(CommandExecutor executor, NodeRequestBroker broker, IdGenerator ids) {

    private static final String TAG = "volumes";
    private static final String ALL = ApiEndpoint.SELF + "/volumes";
    private static final String ONE = ALL + "/{volume}";
    private static final QueryParameter AFTER = QueryParameter.text(
            "after", "The digest of the position that this chunk follows. Without it, the upload starts again.");
    private static final int MESSAGE_BYTES = 256 << 10;
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The request to create a volume for an upload.
     *
     * @param name The name of the volume.
     * @param bytes The size of the disk.
     * @param node Its worker. Default: the one with the most room.
     * @param pool Its pool. Default: the worker's data directory.
     */
    record BeginUploadRequest(String name, long bytes, Optional<String> node, Optional<String> pool) {}

    /**
     * The request to finish an upload.
     *
     * @param digest That of the position after the last chunk, which must be less than 1 GiB from the volume's end.
     * @param firmwareVariables The UEFI variables of the machine that boots from this disk, in base64.
     */
    record FinishUploadRequest(String digest, Optional<String> firmwareVariables) {}

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL + ":upload",
                        AccessLevel.OPERATOR,
                        EndpointDoc.takes(
                                TAG,
                                "Creates a volume for an upload, or returns the unfinished one of that name.",
                                BeginUploadRequest.class,
                                VolumeView.class),
                        call -> executor.change(call, begin(call.body(BeginUploadRequest.class)))),
                new ApiEndpoint(
                        HttpRoute.of(RequestMethod.GET, ONE + "/upload"),
                        AccessLevel.OPERATOR,
                        ForwardingPolicy.ACTIVE,
                        EndpointDoc.reads(TAG, "Returns how far an upload has come.", UploadPosition.class),
                        call -> ApiResponse.json(send(call, UploadStep.newBuilder(), new byte[0]))),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        ONE + ":upload",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                        TAG,
                                        "Writes up to 2 MiB if they follow the upload's position, and returns that. What they leave out is zeros.",
                                        EndpointDoc.Payload.of("application/octet-stream"),
                                        200,
                                        EndpointDoc.Payload.of(UploadPosition.class))
                                .with(BlobChunks.OFFSET, AFTER)
                                .withoutPlan(),
                        this::write),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":complete",
                        AccessLevel.OPERATOR,
                        EndpointDoc.takes(
                                        TAG,
                                        "Makes an upload durable, and its volume usable.",
                                        FinishUploadRequest.class,
                                        VolumeView.class)
                                .withoutPlan(),
                        this::finish));
    }

    private Command begin(BeginUploadRequest request) {
        String id = ids.id();
        return new KindCommand(GuestKinds.VOLUME, "upload", context -> {
            context.actor().require(TokenScope.Verb.CREATE, GuestKinds.VOLUME.plural());
            Resources resources = context.resources();

            FieldChecks.name("name", request.name());
            String pool = request.pool()
                    .map(name -> resources.find(GuestKinds.POOL, name).id())
                    .orElse("");
            TransactionBuilder builder = context.newTransaction();
            Optional<Resource<VolumeSpec, VolumeStatus>> old = resources.named(GuestKinds.VOLUME, request.name());
            if (old.isPresent()) {
                requireResumable(old.get(), request, pool, resources);
                return CommandPlan.of(builder, old.get().key(), "name " + request.name());
            }
            String node = new CopyInstanceRequest(request.name(), request.node(), request.pool(), Optional.empty())
                    .worker(resources, "", false);
            VolumeSpec spec = VolumeSpec.of(request.bytes(), pool, new VolumeSpec.Origin(node, "", ""));
            VolumeRoom.require(resources, spec, node, spec.bytes());
            builder.create(
                    ResourceMeta.first(id, request.name(), context.now()),
                    spec.markedUntrusted().filledBy(VolumeSpec.UPLOAD));
            return CommandPlan.of(builder, new Key(GuestKinds.VOLUME, id), "name " + request.name());
        });
    }

    private static void requireResumable(
            Resource<VolumeSpec, VolumeStatus> volume, BeginUploadRequest request, String pool, Resources resources) {
        VolumeSpec spec = volume.spec();
        if (!spec.isUploading()) {
            throw new ProblemException(new Problem.AlreadyExists(GuestKinds.VOLUME, volume.name()));
        }
        if (spec.bytes() != spec.withBytes(request.bytes()).bytes()
                || !spec.pool().equals(pool)
                || request.node()
                        .filter(name -> !resources
                                .find(CoreKinds.NODE, name)
                                .id()
                                .equals(spec.origin().node()))
                        .isPresent()) {
            throw CommandPreconditions.conflict(
                    "upload_differs",
                    "Volume '%s' is an unfinished upload with another size, pool or worker. Delete it first."
                            .formatted(volume.name()));
        }
    }

    private ApiResponse write(ApiCall call) {
        byte[] data = call.request().body();
        FieldChecks.range("the length of the chunk", data.length, 0, UploadPosition.CHUNK_BYTES);
        return ApiResponse.json(send(
                call,
                UploadStep.newBuilder()
                        .setKind(UploadStep.Kind.WRITE)
                        .setAfter(AFTER.of(call).orElse(""))
                        .setOffset(BlobChunks.offset(call)),
                data));
    }

    private ApiResponse finish(ApiCall call) {
        var body = call.body(FinishUploadRequest.class);
        FieldChecks.text("digest", body.digest(), 64, 64);
        String id = PlacedVolume.find(executor.reading(call).resources(), call.variable("volume"))
                .id();
        var step = UploadStep.newBuilder().setKind(UploadStep.Kind.FINISH).setAfter(body.digest());
        if (!send(call, step, decoded(body.firmwareVariables().orElse("")))
                .digest()
                .equals(body.digest())) {
            throw CommandPreconditions.conflict(
                    "upload_incomplete",
                    "The worker does not have all chunks, perhaps because it has restarted. Repeat the command.");
        }
        return executor.change(call, new KindCommand(GuestKinds.VOLUME, "complete", context -> {
            var volume = context.resources().require(GuestKinds.VOLUME, id);
            return CommandPlan.of(
                    context.newTransaction().update(volume, volume.spec().filledBy("")),
                    volume.key(),
                    "name " + volume.name());
        }));
    }

    private static byte[] decoded(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(new Problem.Invalid("firmwareVariables", "must be in base64."));
        }
    }

    /** Has the volume's worker carry out a step. Every step can be repeated, so a missing answer is "unavailable". */
    private UploadPosition send(ApiCall call, UploadStep.Builder step, byte[] input) {
        PlacedVolume volume = PlacedVolume.find(executor.reading(call).resources(), call.variable("volume"));
        if (!volume.spec().isUploading()) {
            throw CommandPreconditions.conflict(
                    "not_uploading", "Volume '%s' is complete, so it takes no upload.".formatted(volume.name()));
        }
        Optional<VolumeStatus> status = volume.resource().status();
        if (status.filter(each -> each.state() == VolumeStatus.State.FAILED).isPresent()) {
            throw new ProblemException(
                    new Problem.Failed("volume_failed", status.get().why()));
        }
        if (status.filter(each -> each.state().isUsable() && each.location().provisioned())
                .isEmpty()) {
            throw unavailable("Volume '%s' is not ready.".formatted(volume.name()));
        }
        var request = NodeRequest.newBuilder()
                .setVolume(VolumeRequest.newBuilder().setVolume(volume.id()).setUpload(step.setLength(input.length)));
        try (var worker = broker.ask(volume.location().node(), request)) {
            for (int at = 0; at < input.length; at += MESSAGE_BYTES) {
                var _ = worker.stream()
                        .send(MessageBytes.inputMessage(
                                        Arrays.copyOfRange(input, at, Math.min(at + MESSAGE_BYTES, input.length)))
                                .build());
            }
            NodeReply reply = worker.stream()
                    .next(STEP_TIMEOUT)
                    .orElseThrow(() -> unavailable("The volume's worker has not answered."));
            if (reply.hasFailure()) {
                throw new ProblemException(
                        new Problem.Failed("node_request_failed", ObservedNode.cut(reply.getFailure())));
            }
            if (reply.hasExitCode()) {
                throw unavailable("Volume '%s' is not ready.".formatted(volume.name()));
            }
            return Json.read(
                    Json.utf8(UTF_8.decode(MessageBytes.of(reply.getOutput())).toString()), UploadPosition.class);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("This master is shutting down.");
        }
    }

    private static ProblemException unavailable(String why) {
        return new ProblemException(new Problem.Unavailable(why, Duration.ofSeconds(1)));
    }
}
