package dev.covey.agent.guests.docker;

import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.archive.ImageArchive;
import dev.covey.model.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Wraps tar files as the layers of an image archive for {@code docker load} (Docker Image Specification 1.2), without
 * copying them.
 *
 * @param layers the root file system, then changes to it
 * @param name the image's name; empty for none
 * @param settings the image's execution parameters, such as its entry point
 */
record RootArchive(List<ImageLayer> layers, String name, JsonNode settings) {

    private static final int BLOCK = 512;
    private static final String CONFIG = "config.json";
    private static final String PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /**
     * The settings that say how to run an image's program (OCI image specification, "config"). Labels, annotations and
     * health checks are left out, because engines and other programs on the worker act on them.
     */
    private static final List<String> STANDARD_SETTINGS =
            List.of("User", "ExposedPorts", "Env", "Entrypoint", "Cmd", "Volumes", "WorkingDir", "StopSignal");

    /** Opens the tar file of a layer, which may be compressed. */
    interface Content {
        InputStream open() throws IOException;
    }

    /**
     * One layer.
     *
     * @param bytes the size of its content; 0 if the engine has the layer already
     * @param digest SHA-256 of the uncompressed content, hexadecimal
     */
    record ImageLayer(Content content, long bytes, String digest) {

        static ImageLayer of(Path file, String digest) throws IOException {
            return new ImageLayer(() -> Files.newInputStream(file), Files.size(file), digest);
        }

        /** Reads a file to compute its digest. */
        static ImageLayer of(Path file) throws IOException {
            MessageDigest digest = Sha256Digests.newDigest();
            try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
            return of(file, HexFormat.of().formatHex(digest.digest()));
        }

        ImageLayer withoutContent() {
            return new ImageLayer(InputStream::nullInputStream, 0, digest);
        }
    }

    /** Creates an archive of one layer, whose only parameter is the usual {@code PATH}. */
    RootArchive(Path file, String digest, String name) throws IOException {
        this(List.of(ImageLayer.of(file, digest)), name, Json.tree(Map.of("Env", List.of(PATH))));
    }

    /** Opens the archive as a stream. */
    InputStream open() throws IOException {
        List<InputStream> parts = new ArrayList<>();
        for (int index = 0; index < layers.size(); index++) {
            long size = layers.get(index).bytes();
            parts.add(header(layerName(index), size));
            parts.add(layers.get(index).content().open());
            parts.add(zeros(padding(size)));
        }
        parts.addAll(List.of(entry(CONFIG, config()), entry("manifest.json", manifest()), zeros(2 * BLOCK)));
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    private static String layerName(int index) {
        return "layer" + index + ".tar";
    }

    private byte[] config() {
        ObjectNode standard = Json.object();
        STANDARD_SETTINGS.stream()
                .filter(settings::hasNonNull)
                .forEach(name -> standard.set(name, settings.path(name)));
        // Podman takes the value of an entry without one from its own environment, also for a pattern such as "COVEY*".
        standard.putArray("Env")
                .addAll(settings.path("Env")
                        .valueStream()
                        .filter(entry -> entry.isString() && entry.asString().indexOf('=') > 0)
                        .toList());
        List<String> digests =
                layers.stream().map(layer -> "sha256:" + layer.digest()).toList();
        return Json.bytes(Map.of(
                "architecture",
                ImageArchive.ARCHITECTURE,
                "os",
                "linux",
                "config",
                standard,
                "rootfs",
                Map.of("type", "layers", "diff_ids", digests)));
    }

    private byte[] manifest() {
        List<String> files = IntStream.range(0, layers.size())
                .mapToObj(RootArchive::layerName)
                .toList();
        return Json.bytes(List.of(
                Map.of("Config", CONFIG, "RepoTags", name.isEmpty() ? List.of() : List.of(name), "Layers", files)));
    }

    private static InputStream entry(String name, byte[] content) throws IOException {
        return new SequenceInputStream(Collections.enumeration(List.of(
                header(name, content.length), new ByteArrayInputStream(content), zeros(padding(content.length)))));
    }

    private static InputStream header(String name, long size) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(size);
        byte[] header = new byte[BLOCK];
        // Without the binary numbers of GNU tar, a size of 8 GiB or more is written as 0.
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(StandardCharsets.UTF_8), true);
        return new ByteArrayInputStream(header);
    }

    private static int padding(long size) {
        return (int) (-size & (BLOCK - 1));
    }

    private static InputStream zeros(int count) {
        return new ByteArrayInputStream("\0".repeat(count).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the files and settings of an archive's last image under a name. It is valid while that is open. */
    static RootArchive of(ImageArchive archive, String name) throws IOException {
        List<String> files = archive.layerFiles();
        JsonNode config = archive.configuration();
        List<String> digests = ImageArchive.layerDigests(config, files.size());
        List<ImageLayer> layers = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            String file = files.get(i);
            layers.add(new ImageLayer(() -> archive.open(file), archive.bytes(file), digests.get(i)));
        }
        return new RootArchive(layers, name, config.path("config"));
    }
}
