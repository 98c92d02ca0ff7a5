package dev.covey.agent.guests.docker;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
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
final class ForeignArchive implements AutoCloseable {

    private static final int MAX_JSON_BYTES = 4 << 20;
    private static final int MAX_LAYERS = 500;

    /** Bounds nested indexes and chains of symlinks. */
    private static final int MAX_DEPTH = 4;

    private final TarFile tar;
    private final Map<Path, TarArchiveEntry> entries = new HashMap<>();

    ForeignArchive(Path file) throws IOException {
        tar = new TarFile(file);
        tar.getEntries().forEach(entry -> entries.put(plain(entry.getName()), entry));
    }

    private static Path plain(String name) {
        return Path.of("/", name).normalize();
    }

    /** Returns the files and settings of its last image under a name. The result is valid until this is closed. */
    RootArchive image(String name) throws IOException {
        if (entries.containsKey(plain("manifest.json"))) {
            JsonNode images = json("manifest.json");
            JsonNode last = images.path(images.size() - 1);
            return image(
                    name,
                    last.path("Config").asString(""),
                    last.path("Layers").valueStream().map(JsonNode::asString));
        }
        JsonNode manifest = json("index.json");
        for (int depth = 0; depth < MAX_DEPTH && manifest.has("manifests"); depth++) {
            manifest = json(blob(manifest.path("manifests")
                    .valueStream()
                    .filter(each -> each.at("/platform/architecture")
                            .asString(RootArchive.ARCHITECTURE)
                            .equals(RootArchive.ARCHITECTURE))
                    .reduce((_, last) -> last)
                    .orElseThrow(
                            () -> new IOException("the archive contains no image for " + RootArchive.ARCHITECTURE))));
        }
        return image(
                name,
                blob(manifest.path("config")),
                manifest.path("layers").valueStream().map(ForeignArchive::blob));
    }

    private static String blob(JsonNode descriptor) {
        return "blobs/" + descriptor.path("digest").asString("").replace(':', '/');
    }

    private RootArchive image(String name, String configFile, Stream<String> layerFiles) throws IOException {
        JsonNode config = json(configFile);
        List<String> files = layerFiles.toList();
        JsonNode digests = config.at("/rootfs/diff_ids");
        if (files.size() != digests.size() || files.size() > MAX_LAYERS) {
            throw new IOException("the archive's layers do not match its configuration, or are too many");
        }
        List<RootArchive.ImageLayer> layers = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            TarArchiveEntry entry = file(files.get(i));
            String digest = digests.path(i).asString("").replaceFirst("^sha256:", "");
            layers.add(new RootArchive.ImageLayer(() -> tar.getInputStream(entry), entry.getSize(), digest));
        }
        return new RootArchive(layers, name, config.path("config"));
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
        try (InputStream in = tar.getInputStream(file(name))) {
            return Json.readTree(in.readNBytes(MAX_JSON_BYTES));
        }
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
