package dev.covey.agent.guests.docker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;

/**
 * The directories in which an overlay driver keeps the layers of a container that has never run, from the topmost. They
 * answer questions for which the engine would copy all of its files.
 */
record LayerDirectories(List<Path> layers) {

    private static final int PERMISSION_BITS = 07777;

    /** Returns them for an inspected container; empty if it has run, or they cannot be read. */
    static Optional<LayerDirectories> of(JsonNode container) {
        JsonNode driver = container.at("/GraphDriver/Data");
        List<Path> layers = Stream.of((driver.path("UpperDir").asString("") + ":"
                                + driver.path("LowerDir").asString(""))
                        .split(":", -1))
                .map(Path::of)
                .toList();
        return Optional.of(new LayerDirectories(layers))
                .filter(_ -> DeclaredVolumes.hasNeverRun(container)
                        && layers.stream().allMatch(layer -> layer.isAbsolute() && Files.isReadable(layer)));
    }

    /** Returns an archive of a directory that is missing or has no entries; empty for anything else. */
    Optional<InputStream> archiveIfEmpty(String directory) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path layer : layers) {
            Path at = layer;
            for (Path name : Path.of(directory)) {
                at = at.resolve(name);
                if (!Files.isDirectory(at, LinkOption.NOFOLLOW_LINKS)
                        && !Files.notExists(at, LinkOption.NOFOLLOW_LINKS)) {
                    return Optional.empty();
                }
            }
            if (Files.exists(at)) {
                found.add(at);
            }
        }
        if (!found.stream().allMatch(each -> Arrays.equals(each.toFile().list(), new String[0]))) {
            return Optional.empty();
        }
        var bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = ContainerRoots.tarTo(bytes)) {
            if (!found.isEmpty()) {
                var entry = new TarArchiveEntry(found.getFirst(), directory.substring(1));
                entry.setMode((int) Files.getAttribute(found.getFirst(), "unix:mode") & PERMISSION_BITS);
                entry.setNames("", "");
                tar.putArchiveEntry(entry);
                tar.closeArchiveEntry();
            }
        }
        return Optional.of(new ByteArrayInputStream(bytes.toByteArray()));
    }
}
