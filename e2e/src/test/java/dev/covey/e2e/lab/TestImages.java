package dev.covey.e2e.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** The images that {@code tools/test/guest/build} makes. */
public final class TestImages {
    private TestImages() {}

    /** Returns the path of an image's file; skips the test if it is not there. */
    public static String path(String file) {
        String directory = System.getenv("COVEY_GUEST_IMAGES");
        Assumptions.assumeTrue(
                directory != null && Files.exists(Path.of(directory, file)),
                "needs the image %s, which ./dev test builds as root on Debian for amd64".formatted(file));
        return directory + "/" + file;
    }
}
