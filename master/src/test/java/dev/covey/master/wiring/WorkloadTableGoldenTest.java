package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.platform.metrics.ClusterMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table in {@code docs/reliability.md} is written from the workloads' answers; {@code ./dev docs} updates it. */
final class WorkloadTableGoldenTest {
    private static final Path PAGE = Path.of("..", "docs", "reliability.md");
    private static final String HEADING = """
            | workload | agent restart or upgrade | reboot or shutdown | drain or maintenance \
            | node removed | node lost | cluster restored |
            |---|---|---|---|---|---|---|
            """;

    @Test
    void theTableHasTheAnswersOfEveryKindOfWorkload() throws IOException {
        String rows = AllProducts.DEFAULT.workloads(new ClusterMetrics()).kinds().stream()
                .map(WorkloadTableGoldenTest::row)
                .collect(Collectors.joining());
        String page = Files.readString(PAGE);
        assertThat(page).contains(HEADING);
        int start = page.indexOf(HEADING) + HEADING.length();
        String expected = page.substring(0, start) + rows + page.substring(page.indexOf("\n\n", start - 1) + 1);
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE)).as("run ./dev docs").isEqualTo(expected);
    }

    private static String row(WorkloadKind kind) {
        WorkloadOutcomes is = kind.outcomes();
        return Stream.of(
                        kind.title(), is.agentRestart(), is.reboot(), is.drain(), is.removal(), is.loss(), is.restore())
                .map(cell -> cell.replaceAll("'(covey [^']+)'", "`$1`"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
