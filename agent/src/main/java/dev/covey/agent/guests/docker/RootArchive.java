package dev.covey.agent.guests.docker;

import dev.covey.model.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import tools.jackson.databind.JsonNode;

/**
 * Wraps a root file system in a single-layer image archive for {@code docker load} (Docker Image Specification 1.2),
 * without copying it.
 *
 * @param digest SHA-256 of the file, hexadecimal
 * @param name the image's name; empty for none
 * @param settings the image's execution parameters, such as its entry point
 */
record RootArchive(Path file, String digest, String name, JsonNode settings) {

    private static final int BLOCK = 512;
    private static final String LAYER = "layer.tar";
    private static final String CONFIG = "config.json";
    private static final String PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** Creates an archive whose only parameter is the usual {@code PATH}. */
    RootArchive(Path file, String digest, String name) {
        this(file, digest, name, Json.tree(Map.of("Env", List.of(PATH))));
    }

    /** Opens the archive as a stream. */
    InputStream open() throws IOException {
        long size = Files.size(file);
        return new SequenceInputStream(Collections.enumeration(List.of(
                header(LAYER, size),
                Files.newInputStream(file),
                zeros(padding(size)),
                entry(CONFIG, config()),
                entry("manifest.json", manifest()),
                zeros(2 * BLOCK))));
    }

    private byte[] config() {
        return Json.bytes(Map.of(
                "architecture",
                System.getProperty("os.arch", "").equals("aarch64") ? "arm64" : "amd64",
                "os",
                "linux",
                "config",
                settings,
                "rootfs",
                Map.of("type", "layers", "diff_ids", List.of("sha256:" + digest))));
    }

    private byte[] manifest() {
        return Json.bytes(List.of(Map.of(
                "Config", CONFIG, "RepoTags", name.isEmpty() ? List.of() : List.of(name), "Layers", List.of(LAYER))));
    }

    private static InputStream entry(String name, byte[] content) {
        return new SequenceInputStream(Collections.enumeration(List.of(
                header(name, content.length), new ByteArrayInputStream(content), zeros(padding(content.length)))));
    }

    private static InputStream header(String name, long size) {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(size);
        byte[] header = new byte[BLOCK];
        entry.writeEntryHeader(header);
        return new ByteArrayInputStream(header);
    }

    private static int padding(long size) {
        return (int) (-size & (BLOCK - 1));
    }

    private static InputStream zeros(int count) {
        return new ByteArrayInputStream("\0".repeat(count).getBytes(StandardCharsets.ISO_8859_1));
    }
}
