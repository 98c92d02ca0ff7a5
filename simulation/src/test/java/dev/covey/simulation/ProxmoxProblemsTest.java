package dev.covey.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the documentation says does not hurt here must be shown by a story that says so, too. */
final class ProxmoxProblemsTest {

    private static final int PROBLEMS = 22;
    private static final Path DOCS = Path.of(System.getProperty("covey.root", ".."), "docs");
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| (\\d+) \\| [^|]+ \\| \\[[^]]+]\\((\\S+)/README\\) \\|$");

    @Test
    void everyDocumentedProxmoxProblemHasAStory() throws IOException {
        List<MatchResult> rows = ROW.matcher(Files.readString(DOCS.resolve("coming-from-proxmox.md")))
                .results()
                .toList();
        assertThat(rows)
                .extracting(row -> Integer.valueOf(row.group(1)))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, PROBLEMS).boxed().toList());
        for (MatchResult row : rows) {
            Path story = DOCS.resolve(row.group(2));
            assertThat(story.resolve("script")).isRegularFile();
            assertThat(story.resolve("README")).content().contains("\nElsewhere: ");
        }
    }
}
