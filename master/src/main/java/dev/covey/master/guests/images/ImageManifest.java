package dev.covey.master.guests.images;

import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * What a reference stands for. Each document on the way was checked against the digest that named it, so the source of
 * the documents need not be trusted for a reference with a digest (OCI image specification).
 *
 * @param configuration the image's configuration, whose digest is the image's id
 * @param layers lowest first
 */
record ImageManifest(String configuration, List<Layer> layers) {

    /** The hexadecimal digests of a layer as the registry has it, and of its uncompressed content. */
    record Layer(String digest, String contentDigest, String mediaType) {}

    /** Returns a document by its path in a repository; see {@link RegistryClient#document}. */
    @FunctionalInterface
    interface Source {
        byte[] document(String path) throws IOException;
    }

    /** Follows a reference, through an index if it has one, to the image for Linux on an architecture. */
    static ImageManifest resolve(ImageReference reference, String architecture, Source source) throws IOException {
        Optional<String> pinned = reference.digest();
        JsonNode manifest = json(
                pinned.isPresent()
                        ? verified(source, "manifests/", pinned.get())
                        : source.document("manifests/"
                                + reference
                                        .text()
                                        .substring(reference.repository().length() + 1)));
        if (manifest.has("manifests")) {
            JsonNode chosen = manifest.path("manifests")
                    .valueStream()
                    .filter(each -> each.at("/platform/os").stringValue("linux").equals("linux")
                            && each.at("/platform/architecture")
                                    .stringValue(architecture)
                                    .equals(architecture))
                    .min(Comparator.comparing(
                            each -> each.at("/platform/variant").stringValue("")))
                    .orElseThrow(() -> new IOException("it has no image for linux/" + architecture));
            manifest = json(verified(source, "manifests/", chosen.path("digest").stringValue("")));
        }
        byte[] configuration =
                verified(source, "blobs/", manifest.at("/config/digest").stringValue(""));
        JsonNode settings = json(configuration);
        requireRunsOn(architecture, settings.path("architecture").stringValue(architecture), reference);
        JsonNode contents = settings.at("/rootfs/diff_ids");
        if (contents.size() != manifest.path("layers").size() || contents.size() > PulledImage.MAX_LAYERS) {
            throw new IOException("its layers are too many, or do not match its configuration");
        }
        List<Layer> layers = new ArrayList<>();
        for (JsonNode layer : manifest.path("layers")) {
            layers.add(new Layer(
                    hexadecimal(layer.path("digest").stringValue("")),
                    hexadecimal(contents.path(layers.size()).stringValue("")),
                    layer.path("mediaType").stringValue("")));
        }
        return new ImageManifest(new String(configuration, StandardCharsets.UTF_8), layers);
    }

    /** A 64-bit processor also runs the programs of its 32-bit predecessor. */
    private static void requireRunsOn(String worker, String image, ImageReference reference) {
        if (!image.equals(worker) && !Set.of("amd64 386", "arm64 arm").contains(worker + " " + image)) {
            throw new ProblemException(new Problem.Failed(
                    "image_pull",
                    "%s is built for %s, and the worker has %s. Build it for that (--platform linux/%s)."
                            .formatted(
                                    reference.text(),
                                    DisplayNames.prefix(image.replaceAll("\\W", ""), 20),
                                    worker,
                                    worker)));
        }
    }

    /** Returns a source that has these documents, as a worker has sent them. */
    static Source among(List<String> documents) {
        return path -> documents.stream()
                .filter(each -> path.endsWith(":" + Sha256Digests.hex(each)))
                .map(Json::utf8)
                .findFirst()
                .orElseThrow(() -> new IOException("it has sent no manifest with that digest"));
    }

    private static byte[] verified(Source source, String directory, String digest) throws IOException {
        String expected = hexadecimal(digest);
        byte[] document = source.document(directory + digest);
        if (!Sha256Digests.hex(document).equals(expected)) {
            throw new IOException("its content does not match its digest");
        }
        return document;
    }

    private static String hexadecimal(String digest) throws IOException {
        if (!digest.matches("sha256:[0-9a-f]{64}")) {
            throw new IOException("it is no image with SHA-256 digests");
        }
        return digest.substring("sha256:".length());
    }

    static JsonNode json(byte[] document) throws IOException {
        try {
            return Json.readTree(document);
        } catch (ProblemException e) {
            throw new IOException("the answer is not JSON", e);
        }
    }

    String digest() {
        return Sha256Digests.hex(configuration);
    }

    /** Returns whether an image consists of exactly this configuration and these layers, compressed or not. */
    boolean describes(ImageSpec image) {
        return image.digest().equals(digest())
                && image.layers().size() == layers.size()
                && IntStream.range(0, layers.size())
                        .allMatch(i -> List.of(
                                        layers.get(i).digest(), layers.get(i).contentDigest())
                                .contains(image.layers().get(i).digest()));
    }
}
