package dev.covey.cli.project;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ImageFile;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.project.ImageUnpacker.UploadFile;
import dev.covey.model.PluralForms;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sends a project those files of its archives and images that the cluster lacks. Methods block.
 *
 * @param project its path in the API
 */
record ProjectUploader(ApiClient client, String project, OutputPrinter output) {

    void archive(String digest, Path file) {
        var _ = send(new UploadFile(digest, file), new Api.ProjectUploadRequest(), List.of());
    }

    void image(String service, ImageUnpacker.BuiltImage image) {
        var request = new Api.ProjectUploadRequest()
                .service(service)
                .layers(image.layers().stream()
                        .map(layer -> new Api.ProjectUploadRequest.Layer()
                                .digest(layer.digest())
                                .bytes(new ImageFile(layer.path()).bytes()))
                        .toList());
        List<String> sent = send(image.configuration(), request, image.layers());
        output.note("%s: Sent %d of its %s."
                .formatted(
                        service,
                        image.layers().stream()
                                .filter(layer -> sent.contains(layer.digest()))
                                .count(),
                        PluralForms.count(image.layers().size(), "layer")));
    }

    /** Returns the digests of the files that it had to send. */
    private List<String> send(UploadFile head, Api.ProjectUploadRequest request, List<UploadFile> layers) {
        request.digest(head.digest()).bytes(new ImageFile(head.path()).bytes());
        List<String> missing =
                Api.ProjectUpload.of(client.post(project + "/uploads", request)).missing();
        Stream.concat(Stream.of(head), layers.stream())
                .filter(file -> missing.contains(file.digest()))
                .forEach(file -> new ImageFile(file.path())
                        .send(client, "%s/uploads/%s/%s".formatted(project, head.digest(), file.digest())));
        if (!missing.isEmpty()) {
            client.post(project + "/uploads", request);
        }
        return missing;
    }
}
