package dev.covey.master.guests.images;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.BlobChunks;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageChecksum;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.ids.IdGenerator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** REST endpoints for images. Uploads are resumable and use chunks small enough for any proxy. */
public final class ImageEndpoints {

    private static final String TAG = "images";
    private static final String BYTES = "application/octet-stream";
    private static final String ALL = SELF + "/images";
    private static final String ONE = ALL + "/{image}";

    private final CommandExecutor executor;
    private final KindEndpoints kinds;
    private final BlobStore blobs;
    private final ServerProvisioner passwords;
    private final IdGenerator ids;

    /**
     * Creates the endpoints.
     *
     * @param blobs image contents on this master
     * @param passwords holds URLs that may contain credentials
     */
    public ImageEndpoints(
            CommandExecutor executor,
            KindEndpoints kinds,
            BlobStore blobs,
            ServerProvisioner passwords,
            IdGenerator ids) {
        this.executor = executor;
        this.kinds = kinds;
        this.blobs = blobs;
        this.passwords = passwords;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return kinds.of(
                ResourceKind.of(GuestKinds.IMAGE, ImageView.class, (resource, spec, _) -> ImageView.of(resource, spec))
                        .writtenBy(AccessLevel.OPERATOR)
                        .write(
                                "create",
                                "Creates an image. Upload its content separately.",
                                CreateImageRequest.class,
                                ImageEndpoints::create)
                        .delete("Deletes an image that no instance uses.")
                        .columns(
                                "Manages instance images.",
                                Column.of("Format", "layout"),
                                Column.of("Size", "bytes", ValueFormat.TRAFFIC),
                                Column.text("State", "{complete:ready/incomplete}"),
                                Column.of("From", "reference").detail(),
                                Column.of("Digest", "digest").detail()),
                starts(
                        ":pull",
                        "Pulls an image from a registry, using a worker. The name of an earlier pull moves to the new content.",
                        PullImageRequest.class,
                        this::pull),
                starts(
                        ":download",
                        "Downloads an image from a URL and verifies its checksum.",
                        DownloadImageRequest.class,
                        this::startDownload),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        ONE + "/content",
                        AccessLevel.OPERATOR,
                        new EndpointDoc(
                                        TAG,
                                        "Uploads up to 256 KiB of content. An empty body returns the upload's progress.",
                                        EndpointDoc.Payload.of(BYTES),
                                        200,
                                        EndpointDoc.Payload.of(ImageProgressView.class))
                                .with(BlobChunks.OFFSET)
                                .withoutPlan(),
                        this::upload),
                ApiEndpoint.reads(
                        "/v1/image-contents/{digest}",
                        AccessLevel.PUBLIC,
                        EndpointDoc.reads(TAG, "Downloads up to 4 MiB of image content.", BYTES)
                                .with(BlobChunks.OFFSET)
                                .forNodes(),
                        this::download));
    }

    /** Returns an endpoint that starts an operation. */
    private static ApiEndpoint starts(String action, String summary, Class<?> request, EndpointHandler handler) {
        return ApiEndpoint.writes(
                RequestMethod.POST,
                ALL + action,
                AccessLevel.OPERATOR,
                new EndpointDoc(
                        TAG,
                        summary,
                        EndpointDoc.Payload.of(request),
                        202,
                        EndpointDoc.Payload.of(OperationView.class)),
                handler);
    }

    private static Command create(WriteRequest write) {
        var body = write.body(CreateImageRequest.class);
        String name = body.name();
        ImageSpec image = new ImageSpec(body.digest(), body.bytes(), body.layout(), false);
        return new CreateImage(name, image);
    }

    private ApiResponse pull(ApiCall call) {
        var body = call.body(PullImageRequest.class);
        StartPull start = new StartPull(
                ids.id(),
                body.name(),
                body.reference(),
                body.login().orElse(""),
                body.node().orElse(""));
        return executor.accept(call, start);
    }

    private ApiResponse startDownload(ApiCall call) {
        var body = call.body(DownloadImageRequest.class);
        ImageUrl url = ImageUrl.parse(body.url());
        var start = new StartImageDownload(
                ids.id(),
                body.name(),
                url.toString(),
                url.hasQuery(),
                ImageChecksum.parse(body.checksum()),
                lacksContent(body.name()));
        if (url.hasQuery() && !call.isDryRun()) {
            passwords.remember(start.id(), body.url());
        }
        return executor.accept(call, start);
    }

    private boolean lacksContent(String name) {
        return ImageChecks.lacksContent(executor.reader().local(), blobs, name);
    }

    private ApiResponse upload(ApiCall call) {
        var image = executor.reader().local().find(GuestKinds.IMAGE, call.variable("image"));
        ImageSpec spec = image.spec();
        FieldChecks.require(spec.pulled().isEmpty(), "image", "cannot be uploaded, because it comes from a registry.");
        byte[] content = call.request().body();
        long arrived = append(spec, BlobChunks.offset(call), content);
        if (arrived == spec.bytes() && !spec.complete()) {
            var _ = executor.execute(call, CompleteImage.of(image, blobs));
        }
        return ApiResponse.json(new ImageProgressView(arrived));
    }

    private long append(ImageSpec image, long offset, byte[] content) {
        try {
            return content.length == 0
                    ? blobs.receivedBytes(image.digest())
                    : blobs.append(image.digest(), image.bytes(), offset, ByteBuffer.wrap(content));
        } catch (IOException e) {
            throw new ProblemException(new Problem.Conflict(
                    "image_content",
                    "Cannot store this part of the image: %s. Import it again.".formatted(e.getMessage())));
        }
    }

    /** Serves image content only to masters and workers for instances, because images may contain secrets. */
    private ApiResponse download(ApiCall call) {
        if (ForwardedHeaders.node(call.request(), executor.reader().local())
                .filter(node -> node.spec().master() || node.spec().serves(NodePurpose.INSTANCES))
                .isEmpty()) {
            throw HttpErrors.noSuchPath();
        }
        return BlobChunks.download(call, executor.reader(), blobs);
    }

    /**
     * The request to pull the image.
     *
     * @param name Its name: up to 128 printable characters.
     * @param reference As docker pull takes it, such as docker.io/library/nginx:stable.
     * @param login The secret with the user name and password for the registry; empty for anonymous access.
     * @param node The worker that gets it, by name or id; empty for any.
     */
    record PullImageRequest(
            String name, @Destination String reference, Optional<String> login, Optional<String> node) {}

    /**
     * The request to download an image.
     *
     * @param name Its name: up to 128 printable characters.
     * @param url An http or https URL. Its query is kept in memory only, until it is used.
     * @param checksum The publisher's checksum, as sha256:HEX or sha512:HEX.
     */
    record DownloadImageRequest(String name, @Destination String url, String checksum) {

        @Override
        public String toString() {
            return "DownloadImageRequest[redacted]";
        }
    }

    /**
     * The request to create an image.
     *
     * @param name Its name: up to 128 printable characters.
     * @param digest SHA-256 of the content, in hexadecimal.
     * @param bytes Size of the content.
     * @param layout The format of the content.
     */
    record CreateImageRequest(String name, String digest, long bytes, ImageSpec.Layout layout) {}

    /** The number of bytes uploaded so far. */
    record ImageProgressView(long arrived) {}
}
