package dev.covey.simulation.worker;

import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The images of a simulation, and how their containers behave. An image is only its configuration. For one thread. */
public final class SimulatedImages {
    /** All simulations share it, because a file's name is its digest. */
    private static final Path DIRECTORY =
            Path.of(System.getProperty("covey.root", ".."), "simulation/target/images/simulated");

    private final Map<String, Behavior> byDigest = new HashMap<>();

    /**
     * What the containers of an image do.
     *
     * @param crashes whether they exit with 1 soon after each start, without having written anything
     * @param late whether they pass their checks before that
     * @param volumes the paths of the image's VOLUMEs
     */
    public record Behavior(boolean crashes, boolean late, List<String> volumes) {
        public Behavior(boolean crashes, List<String> volumes) {
            this(crashes, false, volumes);
        }

        /** They keep running, and the image has no VOLUME. */
        public static final Behavior PLAIN = new Behavior(false, List.of());
    }

    /** Returns the files of the images, as all masters have them. */
    public static BlobStore blobs() {
        return new BlobStore(DIRECTORY);
    }

    /** Adds an image, and returns it as if it had been pulled. */
    public ImageSpec add(String name, Behavior behavior) {
        ObjectNode file = Json.object().put("comment", name);
        ObjectNode volumes = file.putObject("config").putObject("Volumes");
        behavior.volumes().forEach(volumes::putObject);
        String text = Json.text(file);
        String digest = Sha256Digests.hex(text);
        write(digest, text);
        byDigest.put(digest, behavior);
        var declares = new PulledImage.ImageDeclarations(!volumes.isEmpty(), List.of());
        return new ImageSpec(
                digest,
                text.length(),
                ImageSpec.Layout.LAYERS,
                true,
                Optional.empty(),
                Optional.of(new PulledImage(name, name, "", false, List.of(), declares)));
    }

    private static void write(String digest, String text) {
        try {
            if (blobs().find(digest).isEmpty()) {
                Path part = Files.createTempFile(Files.createDirectories(DIRECTORY), "part", "");
                Files.move(Files.writeString(part, text), DIRECTORY.resolve(digest), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Behavior of(InstanceItem instance) {
        return byDigest.getOrDefault(instance.getImage(), Behavior.PLAIN);
    }
}
