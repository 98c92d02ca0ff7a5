package dev.covey.e2e.rules.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.ReleaseSamples;
import dev.covey.model.json.Json;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the protocol and the API with those of the last release. */
@Tag("integration")
final class BreakingChangesTest {

    /** buf's exit code when it has findings. */
    private static final int BUF_FINDINGS = 100;

    /** Clients must expect new fields, states and protocols (docs/upgrading.md). */
    private static final List<String> TOLERATED = List.of(
            "response-property-enum-value-added",
            "response-optional-property-added",
            "response-required-property-added");

    private final Path release = ReleaseSamples.previous().folder();

    @TempDir
    Path work;

    @Test
    void theProtocolIsCompatible() throws IOException {
        AnnouncedChanges.assertAll(protocolChanges(AnnouncedChanges.ROOT));
    }

    @Test
    void theApiIsCompatible() throws IOException {
        AnnouncedChanges.assertAll(apiChanges(AnnouncedChanges.ROOT));
    }

    @Test
    void bothToolsFindAPlantedChange() throws IOException {
        run("""
                cp -r --parents buf.yaml docs/openapi.json */src/main/proto '%1$s' && cd '%1$s' &&
                sed -i 's/ boot_id = 5;/ boot_id = 999;/' wire/src/main/proto/agent.proto &&
                sed -i 's/"name" : "sort"/"name" : "order"/' docs/openapi.json""".formatted(work));

        assertThat(protocolChanges(work)).anyMatch(change -> change.contains("boot_id"));
        assertThat(apiChanges(work)).anyMatch(change -> change.contains("`sort`"));
    }

    /** Compares two images. With a workspace against an image, buf silently finds nothing. */
    private Stream<String> protocolChanges(Path checkout) {
        String findings =
                run("""
                %1$s build '%2$s' -o '%3$s/new.binpb' || exit
                %1$s breaking '%3$s/new.binpb' --against '%4$s/protocol.binpb' --error-format json || [ $? = %5$d ]
                """.formatted(TestMachines.program("buf", "COVEY_BUF"), checkout, work, release, BUF_FINDINGS));
        return findings.lines()
                .map(line -> Json.readTree(Json.utf8(line)).required("message").asString());
    }

    private Stream<String> apiChanges(Path checkout) throws IOException {
        // oasdiff takes these for harmless, but scripts read optional fields, and generated clients use the ids.
        Files.writeString(
                work.resolve("levels"), "response-optional-property-removed err\napi-operation-id-removed err\n");
        String findings = run("""
                cd '%s' && zcat '%s/openapi.json.gz' >old.json &&
                %s breaking old.json '%s/docs/openapi.json' --severity-levels levels -f json
                """.formatted(work, release, TestMachines.program("oasdiff", "COVEY_OASDIFF"), checkout));
        return Json.readTree(Json.utf8(findings))
                .valueStream()
                .filter(change -> !TOLERATED.contains(change.path("id").asString()))
                .map(change -> "%s %s: %s."
                        .formatted(
                                change.path("operation").asString(""),
                                change.path("path").asString(""),
                                change.required("text").asString()));
    }

    private static String run(String script) {
        List<String> command = List.of("sh", "-c", "cd '%s' && (%s)".formatted(AnnouncedChanges.ROOT, script));
        return ShellRunner.run(Duration.ofMinutes(5), command).orThrow(command);
    }
}
