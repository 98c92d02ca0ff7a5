package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.FencedCodeBlock;
import dev.covey.model.json.Json;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Releases the last commit. The script itself compares two builds, runs lintian and starts both packages. */
@Tag("acceptance")
@Tag("long")
final class ReleaseTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path RELEASE = ROOT.resolve("build/release");

    @Test
    void aReleaseIsReproducibleRunsAndCanBeVerified() throws IOException {
        Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "needs root to install its tools");
        String output = run("COVEY_SAMPLES=no COVEY_SIGNING_KEY= %s/dev release --twice".formatted(ROOT));
        System.out.println(output);

        assertThat(output)
                .contains(
                        "two builds gave the same bytes",
                        "_amd64.deb\nUser 'anna' created",
                        "_arm64.deb\nUser 'anna' created");
        String verify = String.join(
                " && ",
                FencedCodeBlock.of(ROOT.resolve("docs/releasing.md")).getLast().body());
        assertThat(run("cd %s && %s".formatted(RELEASE, verify)))
                .contains("Good signature", "_amd64.deb: OK", "_arm64.deb: OK", "covey-linux-arm64.cdx.json: OK");
        for (String name : List.of("covey-linux-amd64", "covey-linux-arm64")) {
            JsonNode bill = Json.readTree(Files.readAllBytes(RELEASE.resolve(name + ".cdx.json")));
            assertThat(String.join("\n", bill.findValuesAsString("purl")))
                    .contains("pkg:maven/info.picocli/picocli@", "pkg:npm/react@", "pkg:generic/openjdk@")
                    .contains("pkg:golang/go.etcd.io/etcd/server/v3@", "pkg:golang/github.com/xtls/xray-core@")
                    .doesNotContain("junit", "vitest");
            assertThat(run("tar -xzOf %s/%s.tar.gz covey/share/legal/third-party.txt".formatted(RELEASE, name)))
                    .containsPattern("github.com/sagernet/sing v\\S+ +GPL-3.0-or-later");
            assertThat(run("tar -xzOf %s/%s.tar.gz covey/share/legal/GPL-3.0.txt".formatted(RELEASE, name)))
                    .contains("GNU GENERAL PUBLIC LICENSE");
            assertThat(bill.findValues("pedigree")).hasSizeGreaterThan(1);
        }
        assertThat(run("tar -tzf %s/covey-vpn-core-source.tar.gz".formatted(RELEASE)))
                .contains("/hook.go", "/vendor/github.com/sagernet/sing/LICENSE");
    }

    private static String run(String script) {
        List<String> command = List.of("bash", "-c", script);
        return ShellRunner.run(Duration.ofMinutes(90), command).orThrow(command);
    }
}
