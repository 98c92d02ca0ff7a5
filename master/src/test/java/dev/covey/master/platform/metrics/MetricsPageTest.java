package dev.covey.master.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MetricsPageTest {
    @Test
    void labelsAreEscapedAndSeriesBeyondTheBoundAreCounted() {
        MetricsPage page = new MetricsPage();
        page.add("covey_things", "Things.", 1, "name", "a\"} 1\n\\");
        for (int i = 0; i < MetricsPage.MAX_SERIES + 2; i++) {
            page.add("covey_things", "Things.", 1, "name", "thing " + i);
        }

        List<String> lines =
                new String(page.render(), StandardCharsets.UTF_8).lines().toList();

        assertThat(lines).contains("covey_things{name=\"a\\\"} 1\\n\\\\\"} 1.0", "covey_metrics_dropped_series 3.0");
        assertThat(lines).filteredOn(line -> line.startsWith("covey_things")).hasSize(MetricsPage.MAX_SERIES);
    }
}
