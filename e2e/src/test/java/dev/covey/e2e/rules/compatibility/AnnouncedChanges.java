package dev.covey.e2e.rules.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Sha256Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lets an incompatible change pass once a line of the changelog carries its mark. */
final class AnnouncedChanges {

    static final Path ROOT = Path.of(System.getProperty("covey.root", "..")).toAbsolutePath();

    private AnnouncedChanges() {}

    /** Fails with the changes that are not announced, each with the mark that would announce it. */
    static void assertAll(Stream<String> changes) throws IOException {
        List<String> lines = Files.readAllLines(ROOT.resolve("CHANGELOG.md"));
        List<String> unannounced = changes.distinct()
                .filter(change ->
                        lines.stream().noneMatch(line -> line.startsWith("- ") && line.contains(mark(change))))
                .map(change -> change + " " + mark(change))
                .toList();
        assertThat(unannounced)
                .withFailMessage(
                        "These changes break a release; see CONTRIBUTING.md. If one is intended, describe it in a line of CHANGELOG.md that ends with its mark.%n%s",
                        String.join("\n", unannounced))
                .isEmpty();
    }

    private static String mark(String change) {
        return "<!-- breaks %s -->".formatted(Sha256Digests.hex(change).substring(0, 8));
    }
}
