package dev.covey.model.guests.archive;

import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import tools.jackson.databind.JsonNode;

/**
 * Reads an untrusted image archive in Docker's format or in the OCI image layout. Such an archive is never given to an
 * engine directly. The engine would adopt the image names in the archive, and forward its annotations to the runtime
 * and to systemd. For one thread.
 */
public final class ImageArchive implements AutoCloseable {

    /** This machine's architecture, as images name it. */
    public static final String ARCHITECTURE = System.getProperty("os.arch", "").equals("aarch64") ? "arm64" : "amd64";

    private static final int MAX_JSON_BYTES = 4 << 20;

    /** Bounds nested indexes and chains of symlinks. */
    private static final int MAX_DEPTH = 4;

    private final TarFile tar;
    private final Map<Path, TarArchiveEntry> entries = new HashMap<>();

    /** Reads the names of its files. */
    public ImageArchive(Path file) throws IOException {
        tar = new TarFile(file);
        tar.getEntries().forEach(entry -> entries.put(plain(entry.getName()), entry));
    }

    private static Path plain(String name) {
        return Path.of("/", name).normalize();
    }

    /** Returns the names of its last image's files: the configuration, and then the layers from the lowest. */
    public List<String> files() throws IOException {
        if (entries.containsKey(plain("manifest.json"))) {
            JsonNode images = json("manifest.json");
            JsonNode last = images.path(images.size() - 1);
            return files(
                    last.path("Config").asString(""),
                    last.path("Layers").valueStream().map(JsonNode::asString));
        }
        JsonNode manifest = json("index.json");
        for (int depth = 0; depth < MAX_DEPTH && manifest.has("manifests"); depth++) {
            manifest = json(blob(manifest.path("manifests")
                    .valueStream()
                    .filter(each -> each.at("/platform/architecture")
                            .asString(ARCHITECTURE)
                            .equals(ARCHITECTURE))
                    .reduce((_, last) -> last)
                    .orElseThrow(() -> new IOException("the archive contains no image for " + ARCHITECTURE))));
        }
        return files(
                blob(manifest.path("config")),
                manifest.path("layers").valueStream().map(ImageArchive::blob));
    }

    private static List<String> files(String configuration, Stream<String> layers) throws IOException {
        List<String> all = Stream.concat(Stream.of(configuration), layers).toList();
        if (all.size() - 1 > PulledImage.MAX_LAYERS) {
            throw new IOException("the archive's layers are too many");
        }
        return all;
    }

    private static String blob(JsonNode descriptor) {
        return "blobs/" + descriptor.path("digest").asString("").replace(':', '/');
    }

    /** Returns the configuration of its last image. */
    public JsonNode configuration() throws IOException {
        return json(files().getFirst());
    }

    /** Returns the names of its last image's layers, from the lowest. */
    public List<String> layerFiles() throws IOException {
        List<String> all = files();
        return all.subList(1, all.size());
    }

    /** Returns the size of one of its files. */
    public long bytes(String name) throws IOException {
        return file(name).getSize();
    }

    /** Returns the digests of the uncompressed layers that a configuration lists, which must be this many. */
    public static List<String> layerDigests(JsonNode config, int count) throws IOException {
        List<String> digests = hexadecimal(config.at("/rootfs/diff_ids"));
        if (digests.size() != count) {
            throw new IOException("the archive's layers do not match its configuration");
        }
        return digests;
    }

    /** Returns a list of digests without the name of their algorithm. */
    public static List<String> hexadecimal(JsonNode digests) {
        return digests.valueStream()
                .map(each -> each.asString("").replaceFirst("^sha256:", ""))
                .toList();
    }

    /** Opens one of its files. */
    public InputStream open(String name) throws IOException {
        return tar.getInputStream(file(name));
    }

    /** Docker stores a layer that occurs twice as a symlink. */
    private TarArchiveEntry file(String name) throws IOException {
        Path path = plain(name);
        TarArchiveEntry entry = entries.get(path);
        for (int depth = 0; depth < MAX_DEPTH && entry != null && (entry.isSymbolicLink() || entry.isLink()); depth++) {
            path = entry.isLink()
                    ? plain(entry.getLinkName())
                    : path.resolveSibling(entry.getLinkName()).normalize();
            entry = entries.get(path);
        }
        if (entry == null || !entry.isFile() || entry.isSymbolicLink() || entry.isSparse()) {
            throw new IOException("the archive contains no image, or lacks one of its files");
        }
        return entry;
    }

    private JsonNode json(String name) throws IOException {
        return readJson(open(name));
    }

    /** Reads JSON of a bounded size, and closes the stream. */
    public static JsonNode readJson(InputStream in) throws IOException {
        try (in) {
            return Json.readTree(in.readNBytes(MAX_JSON_BYTES));
        }
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
