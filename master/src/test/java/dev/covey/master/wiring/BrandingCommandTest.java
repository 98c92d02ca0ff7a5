package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sets a seller's additions to subscriptions with the command line, against an in-memory cluster. */
@Timeout(120)
final class BrandingCommandTest {
    @Test
    void theSettingsAreSetExportedClearedAndApplied(@TempDir Path directory) throws IOException {
        Path logo = Files.writeString(directory.resolve("logo.svg"), "<svg/>" + " ".repeat(30_000));
        try (var cluster = new ApplyCommandTest.LocalCluster(directory.resolve("a"))) {
            String initial = cluster.covey("export", "settings").succeeded();
            cluster.covey("cluster", "update", "--logo=" + logo, "--default-language=fa")
                    .succeeded();
            cluster.covey("cluster", "update", "--announcement=Привет", "--subscription-header=a: b, c")
                    .succeeded();
            assertThat(cluster.covey("cluster", "show").out()).contains("Привет", "a: b, c");
            String exported = cluster.covey("export", "settings").out();
            assertThat(exported).contains("data:image/svg+xml;base64,", "defaultLanguage: fa", "a: b, c");

            cluster.covey(
                            "cluster",
                            "update",
                            "--logo=",
                            "--default-language=",
                            "--announcement=",
                            "--subscription-header=")
                    .succeeded();
            assertThat(cluster.covey("export", "settings").succeeded()).isEqualTo(initial);

            Path file = Files.writeString(directory.resolve("settings.yaml"), exported);
            assertThat(cluster.covey("apply", "-f", file.toString(), "--plan").out())
                    .as("the plan abbreviates the logo")
                    .contains("data:image")
                    .hasSizeLessThan(2000);
            cluster.covey("apply", "-f", file.toString()).succeeded();
            assertThat(cluster.covey("export", "settings").out()).isEqualTo(exported);

            assertThat(cluster.covey("cluster", "update", "--logo=" + file).err())
                    .contains("--logo must be an image");
            assertThat(cluster.covey("cluster", "update", "--subscription-header=Vary: a")
                            .err())
                    .contains("--subscription-header cannot set 'Vary'");
        }
    }
}
