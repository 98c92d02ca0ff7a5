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
    void noEscapeCodeOfALogReachesTheTerminal() {
        assertThat(LogLines.printable("\033[1;31mred\033[0m\tзелёный\r")).isEqualTo("red\tзелёный");
        assertThat(LogLines.printable("a\033]52;c;aGk=\007b\033]0;title\033\\c\033cd\u009b2J\u202ee\b"))
                .isEqualTo("abcd2Je");
        assertThat(LogLines.printable("\033]0;never ends")).doesNotContain("\033");
    }
}
