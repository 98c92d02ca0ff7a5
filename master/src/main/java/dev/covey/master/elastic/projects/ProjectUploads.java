package dev.covey.master.elastic.projects;

import dev.covey.master.guests.images.ImageConfiguration;
import dev.covey.master.guests.instances.HostFolderRules;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.BlobChunks;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Receives the archives and built images of a project. Each is an image with the project's label, so masters and
 * workers share it like any other, and it is pruned when no kept version needs it.
 */
record ProjectUploads(CommandExecutor executor, BlobStore blobs) {

    /**
     * The announcement of an upload. Repeat it after the missing files are sent, which completes the upload.
     *
     * @param digest SHA-256 of a tar archive, or of an image's configuration, in hexadecimal.
     * @param bytes The size of that file.
     * @param service The service that an image was built for; absent for an archive.
     * @param layers The uncompressed layers of an image, lowest first.
     */
    record ProjectUploadRequest(
            String digest, long bytes, Optional<String> service, Optional<List<ImageBlob>> layers) {}

    /**
     * The state of an upload.
     *
     * @param missing The digests of the files that the cluster does not have.
     */
    record ProjectUploadView(List<String> missing) {}

    /**
     * What the cluster has for a deploy of one project.
     *
     * @param layers Those of the images that were built for it.
     * @param hostFolders The folders that administrators have allowed on workers.
     */
    record ProjectInputsView(List<ImageBlob> layers, List<String> hostFolders) {}

    /** The number of bytes of a file that have arrived. */
    record ProjectUploadProgressView(long arrived) {}

    /** Returns the image, complete or not, that was uploaded to the project of this name with a digest. */
    static Optional<Resource<ImageSpec, NoStatus>> find(Resources resources, String project, String digest) {
        return resources.list(GuestKinds.IMAGE).stream()
                .filter(image -> image.spec().digest().equals(digest)
                        && project.equals(image.meta().labels().get(ProjectSpec.UPLOAD_LABEL)))
                .findFirst();
    }

    /** Adds an incomplete image to a project unless that has it. */
    static Command register(String project, String wantedName, ImageSpec image) {
        return new KindCommand(GuestKinds.IMAGE, "create", context -> {
            var existing = find(context.resources(), project, image.digest());
            if (existing.isPresent()) {
                TransactionBuilder builder = context.newTransaction();
                boolean corrects = !existing.get().spec().complete()
                        && !existing.get().spec().equals(image);
                return CommandPlan.of(
                        corrects ? builder.update(existing.get(), image) : builder,
                        existing.get().key(),
                        "name " + existing.get().name());
            }
            ResourceMeta meta = context.newMeta(new ChangeSequence(context).freeName(GuestKinds.IMAGE, wantedName))
                    .labelled(Map.of(ProjectSpec.UPLOAD_LABEL, project));
            return CommandPlan.of(
                    context.newTransaction()
                            .expectUnchanged(Key.specPrefix(GuestKinds.IMAGE))
                            .create(meta, image),
                    new Key(GuestKinds.IMAGE, meta.id()),
                    "name " + meta.name());
        });
    }

    ApiResponse inputs(ApiCall call) {
        Resources resources = executor.reader().local();
        List<ImageBlob> layers = resources.stream(GuestKinds.IMAGE)
                .filter(image -> image.spec().complete()
                        && call.variable("project").equals(image.meta().labels().get(ProjectSpec.UPLOAD_LABEL)))
                .flatMap(image -> image.spec().layers().stream())
                .distinct()
                .filter(layer -> blobs.find(layer.digest()).isPresent())
                .toList();
        return ApiResponse.json(new ProjectInputsView(layers, HostFolderRules.allowed(resources)));
    }

    ApiResponse announce(ApiCall call) {
        String project = call.variable("project");
        FieldChecks.that(
                project.matches(ProjectDefinition.NAME), "project", "up to 40 small letters, digits, - and _", project);
        var body = call.body(ProjectUploadRequest.class);
        String name = "%s/%s@%.12s".formatted(project, body.service().orElse("files"), body.digest());
        FieldChecks.name("service", name);
        Optional<PulledImage> layers = body.service()
                .map(_ -> new PulledImage(
                        name,
                        "localhost/%s:built".formatted(project),
                        "",
                        true,
                        body.layers().orElse(List.of())));
        var asked = new ImageSpec(
                body.digest(),
                body.bytes(),
                layers.isPresent() ? ImageSpec.Layout.LAYERS : ImageSpec.Layout.ROOT,
                false,
                Optional.empty(),
                layers);
        List<String> missing = asked.blobs().stream()
                .map(ImageBlob::digest)
                .filter(digest -> blobs.find(digest).isEmpty())
                .distinct()
                .toList();
        var _ = executor.execute(call, register(project, name, missing.isEmpty() ? verified(asked) : asked));
        return ApiResponse.json(new ProjectUploadView(missing));
    }

    /** Engines know an image by its configuration, so other layers under that name would reach every project. */
    private ImageSpec verified(ImageSpec image) {
        try {
            for (ImageBlob blob : image.blobs()) {
                FieldChecks.require(
                        blobs.receivedBytes(blob.digest()) == blob.bytes(), "bytes", "must be the size of the file.");
            }
            if (image.pulled().isEmpty()) {
                return image.asUploaded();
            }
            Path configuration = blobs.find(image.digest()).orElseThrow(() -> new IOException("it is missing"));
            FieldChecks.require(
                    ImageConfiguration.layerDigests(configuration)
                            .equals(image.layers().stream()
                                    .map(ImageBlob::digest)
                                    .toList()),
                    "layers",
                    "must be those that the image's configuration names.");
            return image.with(image.pulled().get().declaring(ImageConfiguration.read(configuration)))
                    .asUploaded();
        } catch (IOException e) {
            throw unstored(e);
        }
    }

    ApiResponse receive(ApiCall call) {
        ImageBlob blob = find(executor.reader().local(), call.variable("project"), call.variable("upload")).stream()
                .flatMap(image -> image.spec().blobs().stream())
                .filter(each -> each.digest().equals(call.variable("file")))
                .findFirst()
                .orElseThrow(
                        () -> CommandPreconditions.conflict("upload_missing", "No announced upload has this file."));
        byte[] content = call.request().body();
        try {
            return ApiResponse.json(new ProjectUploadProgressView(
                    content.length == 0
                            ? blobs.receivedBytes(blob.digest())
                            : blobs.append(
                                    blob.digest(), blob.bytes(), BlobChunks.offset(call), ByteBuffer.wrap(content))));
        } catch (IOException e) {
            throw unstored(e);
        }
    }

    private static ProblemException unstored(IOException e) {
        return CommandPreconditions.conflict(
                "image_content", "Cannot store the upload: %s. Deploy again.".formatted(e.getMessage()));
    }
}
