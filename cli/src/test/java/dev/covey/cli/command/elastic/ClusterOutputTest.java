package dev.covey.cli.command.elastic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.LogLines;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code covey cluster update} and {@code covey cluster logs} print. */
final class ClusterOutputTest {

    private static String report(String mode, boolean current) {
        String cluster = """
                {"name": "shop", "elastic": {"rollout": {"mode": "%s"},
                 "instances": [{"name": "shop-1", "current": %s}, {"name": "shop-2", "current": true}]}}
                """.formatted(mode, current);
        return ClusterUpdateReport.of("cluster", Api.Cluster.of(Json.readTree(Json.utf8(cluster))), true);
    }

    @Test
    void anUpdateNamesTheInstancesThatLackItAndHowTheyGetIt() {
        assertThat(report("lazy", false))
                .contains("1 of 2 instances have the change; shop-1 keeps", "'covey cluster rollout shop'");
        assertThat(report("rolling", false)).contains("being replaced");
        assertThat(report("lazy", true)).isEqualTo("The cluster is updated.");
    }

    @Test
    void outputIsPassedOnInCompleteLines() throws IOException {
        List<String> lines = new ArrayList<>();
        try (LogLines out = new LogLines(lines::add)) {
            out.write(Json.utf8("one\ntw"));
            out.write(Json.utf8("o\nend"));
        }
        assertThat(lines).containsExactly("one", "two", "end");
    }

    @Test
    void aReopenedLogGoesOnAfterWhatWasPrinted() {
        assertThat(LogLines.after(List.of(1, 2, 3), List.of(2, 3, 4))).containsExactly(4);
        assertThat(LogLines.after(List.of(1, 2), List.of(1, 2, 1, 2))).containsExactly(1, 2);
        assertThat(LogLines.after(List.of(1, 2), List.of(7, 8))).containsExactly(7, 8);
        assertThat(LogLines.after(List.of(1, 1), List.of(1, 1))).isEmpty();
    }
}
