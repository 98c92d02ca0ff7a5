package dev.covey.master.guests.images;

import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads the configuration file of a pulled image (OCI image specification, with Docker's Healthcheck). */
public final class ImageConfiguration {
    private static final int MAX_BYTES = 8 << 20;
    private static final int MAX_COMMAND_LENGTH = 4096;

    private ImageConfiguration() {}

    /** Returns what the image declares. A health check that is malformed or too long counts as none. */
    public static PulledImage.ImageDeclarations read(Path file) throws IOException {
        JsonNode config = json(file).path("config");
        List<String> test = config.at("/Healthcheck/Test")
                .valueStream()
                .map(word -> word.stringValue(""))
                .toList();
        boolean usable = test.size() > 1 && String.join(" ", test).length() <= MAX_COMMAND_LENGTH;
        List<String> command = switch (usable ? test.getFirst() : "") {
            case "CMD" -> test.subList(1, test.size());
            case "CMD-SHELL" -> List.of("/bin/sh", "-c", test.get(1));
            default -> List.of();
        };
        return new PulledImage.ImageDeclarations(!config.path("Volumes").isEmpty(), command);
    }

    /** Returns the paths of the image's VOLUMEs at which a volume can be mounted, sorted. */
    public static List<String> volumePaths(Path file) throws IOException {
        return json(file).at("/config/Volumes").propertyNames().stream()
                .map(path -> path.replaceFirst("/$", ""))
                .filter(VolumeMount::isInContainer)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the hexadecimal digests of the image's uncompressed layers, lowest first. */
    public static List<String> layerDigests(Path file) throws IOException {
        return json(file)
                .at("/rootfs/diff_ids")
                .valueStream()
                .map(id -> id.stringValue("").replaceFirst("^sha256:", ""))
                .toList();
    }

    private static JsonNode json(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Json.readTree(in.readNBytes(MAX_BYTES));
        }
    }
}
