package dev.covey.cli.project;

import dev.covey.cli.client.ImageFile;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes a built image out of its engine, as the files of an upload. A layer that the cluster has is not read. An empty
 * file of its size stands for it. Methods block.
 *
 * @param known the sizes of those layers, by their digests
 */
record ImageUnpacker(LocalProject project, Map<String, Long> known) {

    private static final TimeLimit LIMIT = TimeLimit.of(Duration.ofHours(6));
    private static final int MAX_MANIFEST_BYTES = 1 << 20;

    /** A file for an upload, with its SHA-256 in hexadecimal. */
    record UploadFile(String digest, Path path) {}

    /** An image: its configuration, and its uncompressed layers from the lowest. */
    record BuiltImage(UploadFile configuration, List<UploadFile> layers) {}

    /** An entry of the file manifest.json in what {@code docker save} writes. */
    private record SavedImageEntry(String Config, List<String> Layers) {}

    /** Podman writes only the layers that its target directory lacks. */
    BuiltImage fromPodman(String tag) throws IOException {
        JsonNode image =
                Json.readTree(Json.utf8(run("podman", "image", "inspect", tag))).path(0);
        Path directory = project.newDirectory();
        Path blobs = Files.createDirectories(directory.resolve("blobs/sha256"));
        List<UploadFile> layers = new ArrayList<>();
        for (String digest : digests(image.at("/RootFS/Layers"))) {
            Path file = blobs.resolve(digest);
            layers.add(known.containsKey(digest) ? standIn(digest, file) : new UploadFile(digest, file));
        }
        var _ = run("podman", "save", "--quiet", "--format=oci-dir", "--uncompressed", "--output=" + directory, tag);
        JsonNode index = Json.readTree(Files.readAllBytes(directory.resolve("index.json")));
        JsonNode manifest = referenced(blobs, index.at("/manifests/0"));
        ObjectNode configuration = (ObjectNode) referenced(blobs, manifest.path("config"));
        // The OCI format has no place for it.
        Stream.of(image.path("Healthcheck"), image.at("/Config/Healthcheck"))
                .filter(JsonNode::isObject)
                .forEach(check -> configuration.withObjectProperty("config").set("Healthcheck", check));
        Path file = Files.writeString(project.newFile(), Json.text(configuration));
        return new BuiltImage(new UploadFile(new ImageFile(file).digest(), file), layers);
    }

    private static JsonNode referenced(Path blobs, JsonNode descriptor) throws IOException {
        return Json.readTree(Files.readAllBytes(blobs.resolve(digest(descriptor.path("digest")))));
    }

    BuiltImage fromDocker(String tag) throws IOException {
        Path saved = project.newFile();
        var _ = run("docker", "save", "--output=" + saved, tag);
        try (TarFile archive = new TarFile(saved);
                InputStream manifest = open(archive, "manifest.json")) {
            SavedImageEntry image = Json.read(manifest.readNBytes(MAX_MANIFEST_BYTES), SavedImageEntry[].class)[0];
            UploadFile configuration = extract(archive, image.Config());
            List<String> digests = digests(
                    Json.readTree(Files.readAllBytes(configuration.path())).at("/rootfs/diff_ids"));
            List<UploadFile> layers = new ArrayList<>();
            for (int i = 0; i < digests.size(); i++) {
                layers.add(
                        known.containsKey(digests.get(i))
                                ? standIn(digests.get(i), project.newFile())
                                : extract(archive, image.Layers().get(i)));
            }
            return new BuiltImage(configuration, layers);
        } finally {
            Files.delete(saved);
        }
    }

    private static List<String> digests(JsonNode names) {
        return names.valueStream().map(ImageUnpacker::digest).toList();
    }

    private static String digest(JsonNode name) {
        return name.asString("").replaceFirst("^sha256:", "");
    }

    private UploadFile standIn(String digest, Path path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(known.getOrDefault(digest, 0L));
        }
        return new UploadFile(digest, path);
    }

    private static String run(String... command) throws IOException {
        ProgramResult result = ExternalProgram.of(command)
                .errorsTo(ProcessBuilder.Redirect.INHERIT)
                .keepLastBytes(MAX_MANIFEST_BYTES)
                .inThisSession()
                .run(LIMIT);
        if (!result.succeeded()) {
            throw new IOException("its image cannot be saved");
        }
        return result.text();
    }

    /** A layer that an image has twice is a symlink the second time. */
    private static InputStream open(TarFile archive, String name) throws IOException {
        TarArchiveEntry entry = archive.getEntries().stream()
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("its archive lacks " + name));
        return entry.isSymbolicLink()
                ? open(
                        archive,
                        Path.of(name)
                                .resolveSibling(entry.getLinkName())
                                .normalize()
                                .toString())
                : archive.getInputStream(entry);
    }

    /** Docker's containerd store saves compressed layers. */
    private UploadFile extract(TarFile archive, String name) throws IOException {
        Path file = project.newFile();
        MessageDigest digest = Sha256Digests.newDigest();
        try (InputStream in = new BufferedInputStream(open(archive, name));
                OutputStream out = new DigestOutputStream(Files.newOutputStream(file), digest)) {
            in.mark(2);
            boolean compressed = (in.read() | in.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
            in.reset();
            (compressed ? new GZIPInputStream(in) : in).transferTo(out);
        }
        return new UploadFile(HexFormat.of().formatHex(digest.digest()), file);
    }
}
