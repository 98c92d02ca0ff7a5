package dev.covey.agent.platform.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table in {@code docs/hosts.md} is written from {@link SupportedProgram}; {@code ./dev docs} updates it. */
final class ProgramTableGoldenTest {

    private static final Path PAGE = Path.of("..", "docs", "hosts.md");
    private static final String HEADING =
            "| program | oldest accepted | newest tested | if it is too old |\n|---|---|---|---|\n";

    @Test
    void theTableHasEveryProgram() throws IOException {
        String table = Stream.of(SupportedProgram.values())
                .map(each -> "| %s | %s | %s | %s |\n"
                        .formatted(
                                each.title(),
                                each.oldest(),
                                each.newest(),
                                each.remedy().replace('\'', '`')))
                .collect(Collectors.joining("", HEADING, "\n"));
        if (Boolean.getBoolean("rewrite")) {
            String page = Files.readString(PAGE);
            int start = page.indexOf(HEADING);
            Files.writeString(PAGE, page.substring(0, start) + table + page.substring(page.indexOf("\n\n", start) + 2));
        }
        assertThat(Files.readString(PAGE)).as("run ./dev docs").contains(table);
    }
}
