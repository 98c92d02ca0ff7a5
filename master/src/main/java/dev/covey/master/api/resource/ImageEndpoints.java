package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.auth.Forwarded;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.http.Target;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.ImageView;
import dev.covey.master.api.shape.OperationView;
import dev.covey.master.command.instances.CompleteImage;
import dev.covey.master.command.instances.CreatePart;
import dev.covey.master.command.instances.DeleteUnused;
import dev.covey.master.command.instances.StartPull;
import dev.covey.model.ImageSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Type;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.ids.IdGenerator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** REST endpoints for images. Uploads are resumable and use chunks small enough for any proxy. */
public final class ImageEndpoints {

    /** Maximum size of a chunk served to nodes, in bytes. */
    public static final int LARGEST_PART = 4 << 20;

    private static final String TAG = "instances";
    private static final String BYTES = "application/octet-stream";
    private static final String ALL = SELF + "/images";
    private static final String ONE = ALL + "/{image}";

    private final Desk desk;
    private final Lists lists;
    private final BlobStore blobs;
    private final Provisioner passwords;
    private final IdGenerator ids;

    /**
     * Creates the endpoints.
     *
     * @param blobs image contents on this master
     * @param passwords holds registry passwords
     */
    public ImageEndpoints(Desk desk, Lists lists, BlobStore blobs, Provisioner passwords, IdGenerator ids) {
        this.desk = desk;
        this.lists = lists;
        this.blobs = blobs;
        this.passwords = passwords;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.lists(TAG, "Lists images, by name.", ImageView.class),
                        call -> lists.of(call, Kind.IMAGE)),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG,
                                "Creates an image. Upload its content separately.",
                                CreateImageRequest.class,
                                ImageView.class),
                        this::create),
                Endpoint.writes(
                        Method.POST,
                        ALL + ":pull",
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Pulls an image from a registry, using a worker.",
                                Doc.Payload.of(PullImageRequest.class),
                                202,
                                Doc.Payload.of(OperationView.class)),
                        this::pull),
                Endpoint.reads(
                        ONE,
                        Access.VIEWER,
                        Doc.reads(TAG, "Returns an image.", ImageView.class),
                        this::get),
                Endpoint.writes(
                        Method.PUT,
                        ONE + "/content",
                        Access.ADMIN,
                        new Doc(
                                TAG,
                                "Uploads up to 256 KiB of content at byte ?offset. An empty body"
                                        + " returns the upload's progress.",
                                Doc.Payload.of(BYTES),
                                200,
                                Doc.Payload.of(ImageProgressView.class)),
                        this::take),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Deletes an image that no instance uses."),
                        call ->
                                desk.finish(
                                        call,
                                        new DeleteUnused<>(
                                                Type.IMAGE,
                                                InstanceSpec::image,
                                                call.variable("image"),
                                                call.ifMatch()))),
                Endpoint.reads(
                        "/v1/image-contents/{digest}",
                        Access.PUBLIC,
                        Doc.reads(
                                TAG,
                                "Downloads up to 4 MiB of image content from ?offset. For nodes"
                                        + " only.",
                                BYTES),
                        this::give));
    }

    private Response get(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().find(Type.IMAGE, call.variable("image")));
    }

    private Response create(Call call) {
        var body = call.body(CreateImageRequest.class);
        String name = body.name();
        ImageSpec image = new ImageSpec(body.digest(), body.bytes(), body.layout(), false);
        return desk.make(call, new CreatePart(name, image));
    }

    private Response pull(Call call) {
        var body = call.body(PullImageRequest.class);
        StartPull start =
                new StartPull(
                        ids.id(),
                        body.name(),
                        body.reference(),
                        body.user().orElse(""),
                        body.node().orElse(""));
        Optional<String> password = body.password();
        if (start.user().isEmpty() != password.isEmpty()) {
            throw Refusals.malformed(
                    "half_a_login", "Expected both 'user' and 'password' for a registry, or none.");
        }
        password.ifPresent(each -> passwords.remember(start.id(), each));
        return desk.accept(call, start);
    }

    private Response take(Call call) {
        var image = desk.reader().local().find(Type.IMAGE, call.variable("image"));
        ImageSpec spec = image.spec();
        byte[] content = call.request().body();
        long arrived = append(spec, offset(call.request().target()), content);
        if (arrived == spec.bytes() && !spec.whole()) {
            var _ = desk.done(call, new CompleteImage(image.id()));
        }
        return Response.json(new ImageProgressView(arrived));
    }

    private long append(ImageSpec image, long offset, byte[] content) {
        try {
            return content.length == 0
                    ? blobs.receivedBytes(image.digest())
                    : blobs.append(image.digest(), image.bytes(), offset, ByteBuffer.wrap(content));
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Conflict(
                            "image_content",
                            "Expected to store this part of the image, but: %s. Import it again."
                                    .formatted(e.getMessage())));
        }
    }

    /** Serves image content to nodes only, because images may contain secrets. */
    private Response give(Call call) {
        boolean member =
                Forwarded.node(call.request(), desk.reader().local()).isPresent()
                        && !Forwarded.is(call.request());
        Path file =
                Optional.of(call.variable("digest"))
                        .filter(digest -> member && digest.matches("[0-9a-f]{64}"))
                        .flatMap(blobs::find)
                        .orElseThrow(Refusals::noSuchPath);
        try (FileChannel from = FileChannel.open(file)) {
            long offset = offset(call.request().target());
            long left = Math.max(0, from.size() - offset);
            ByteBuffer part = ByteBuffer.allocate((int) Math.min(LARGEST_PART, left));
            while (part.hasRemaining() && from.read(part, offset + part.position()) >= 0) {}
            return Response.of(200, BYTES, part.array());
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Failed(
                            "image_content",
                            "Expected to read an image, but: %s. Check this master's disk."
                                    .formatted(e.getMessage())));
        }
    }

    private static long offset(Target target) {
        String text = target.parameter("offset").orElse("0");
        if (!text.matches("[0-9]{1,15}")) {
            throw Refusals.malformed("malformed_offset", "Expected 'offset' to be a number.");
        }
        return Long.parseLong(text);
    }

    /**
     * The request to pull the image.
     *
     * @param reference As docker pull takes it, such as docker.io/library/nginx:stable.
     * @param user Registry user name; empty for anonymous access.
     * @param node The worker that gets it, by name or id; empty for any.
     * @param password That user's password or token. Kept in memory until it is used.
     */
    record PullImageRequest(
            String name,
            String reference,
            Optional<String> user,
            Optional<String> node,
            Optional<String> password) {

        @Override
        public String toString() {
            return "PullImageRequest[redacted]";
        }
    }

    /** The request to create one image. */
    record CreateImageRequest(String name, String digest, long bytes, ImageSpec.Layout layout) {}

    /** The number of bytes uploaded so far. */
    record ImageProgressView(long arrived) {}
}
