package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.cli.project.ProjectDeployer;
import dev.covey.compose.ComposeException;
import dev.covey.compose.ComposeProject;
import dev.covey.compose.ComposeSource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Compares Covey's reading of Compose projects with that of compose-go, the library of Docker Compose.
 *
 * <p>{@code -Dcovey.composeFiles=INDEX} adds the files that an index lists, and prints how many of them Covey accepts.
 * Each line of the index has a group, a tab and the absolute path of a file. Further columns are ignored.
 */
@Tag("integration")
@Timeout(600)
final class ComposeReferenceTest {
    private static final String PROGRAM = Objects.requireNonNullElse(System.getenv("COVEY_COMPOSE_REFERENCE"), "");
    private static final Map<String, String> ENVIRONMENT = Map.of("HOME", "/home/nobody", "FROM_SHELL", "shell");
    private static final String OWN = "own";
    private static final String ACCEPTED = "accepted";
    private static final String NEEDS_HOST = "needs the host";

    /** A project's files, of which each overrides those before it. */
    record Sample(String group, List<Path> files) {
        Path directory() {
            return files.getFirst().resolveSibling("");
        }

        @Override
        public String toString() {
            return files.getFirst().toString();
        }
    }

    /** Reads any file. The digest of an archive is made up. */
    private record DiskSource() implements ComposeSource {
        @Override
        public Optional<String> variable(String name) {
            return Optional.ofNullable(ENVIRONMENT.get(name));
        }

        @Override
        public PathType typeOf(Path path) {
            return Files.isDirectory(path) ? PathType.DIRECTORY : Files.exists(path) ? PathType.FILE : PathType.MISSING;
        }

        @Override
        public Optional<String> text(Path file, int maxBytes) {
            try {
                return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                        .filter(text -> text.length() <= maxBytes);
            } catch (IOException e) {
                throw new ComposeException(e.toString());
            }
        }

        @Override
        public String archive(Path path, ArchiveUse use) {
            return archive(path.toString());
        }

        @Override
        public String archive(String text) {
            return Sha256Digests.hex(text);
        }

        @Override
        public boolean hasVolume(String project, String key) {
            return false;
        }
    }

    @BeforeEach
    void requireTheProgram() {
        assumeTrue(!PROGRAM.isEmpty(), "needs tools/test/compose-reference, which './dev test --all' builds");
    }

    static List<Sample> samples() throws IOException {
        List<Sample> all = new ArrayList<>();
        for (String name : List.of("variables", "syntax", "overrides", "modules")) {
            all.add(new Sample(
                    OWN,
                    ProjectDeployer.discover(
                            Path.of("src/test/resources/compose", name).toAbsolutePath())));
        }
        String index = System.getProperty("covey.composeFiles", "");
        for (String line : index.isEmpty() ? List.<String>of() : Files.readAllLines(Path.of(index))) {
            String[] columns = line.split("\t", -1);
            all.add(new Sample(columns[0], List.of(Path.of(columns[1]))));
        }
        return all;
    }

    private static ProgramResult reference(Sample sample) throws IOException {
        return ExternalProgram.of(Stream.concat(
                                Stream.of(PROGRAM), sample.files().stream().map(Path::toString))
                        .toList())
                .clearVariables()
                .variables(ENVIRONMENT)
                .keepLastBytes(8 << 20)
                .run(TimeLimit.of(Duration.ofMinutes(1)));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void eachServiceIsReadAsComposeGoReadsIt(Sample sample) throws IOException {
        ProgramResult reference = reference(sample);
        var ours = ComposeProject.translate(new DiskSource(), sample.files(), Optional.empty());
        assumeTrue(
                sample.group().equals(OWN)
                        || (reference.succeeded() && ours.errors().isEmpty()),
                "it is refused");
        assertThat(reference.succeeded()).as(reference.text()).isTrue();
        assertThat(ours.errors()).isEmpty();

        // Warnings come before the JSON.
        JsonNode project =
                Json.readTree(Json.utf8(reference.text().lines().toList().getLast()));
        Map<String, String> expected = ComposeFacts.ofReference(project, sample.directory());
        Map<String, String> actual = ComposeFacts.ofCovey(ours, sample.directory());

        assertThat(Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                        .distinct()
                        .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
                        .map(key -> "%n%s: compose-go has %s, Covey has %s"
                                .formatted(key, expected.get(key), actual.get(key))))
                .as(sample.toString())
                .isEmpty();
    }

    @Test
    void theClusterPlansTheOwnProjectsAndThePublishedOnesAreCounted(@TempDir Path directory) throws IOException {
        Map<String, Map<String, List<String>>> groups = new TreeMap<>();
        try (var cluster = new GuestCluster(directory)) {
            for (Sample sample : samples()) {
                Stream<String> files = sample.files().stream().map(file -> "--file=" + file);
                var plan = cluster.local.covey(Stream.concat(Stream.of("project", "deploy", "--plan"), files)
                        .toArray(String[]::new));
                if (sample.group().equals(OWN)) {
                    plan.succeeded();
                } else {
                    groups.computeIfAbsent(sample.group(), _ -> new TreeMap<>())
                            .computeIfAbsent(verdict(sample, plan), _ -> new ArrayList<>())
                            .add(sample + "\n" + plan.err().indent(4));
                }
            }
        }
        groups.forEach(ComposeReferenceTest::print);
    }

    private static String verdict(Sample sample, ApplyCommandTest.Ended plan) throws IOException {
        if (plan.exit() == 0) {
            return ACCEPTED;
        }
        if (plan.err().contains(NEEDS_HOST)) {
            return NEEDS_HOST;
        }
        return reference(sample).succeeded() ? "refused for another reason" : "compose-go refuses it too";
    }

    private static void print(String group, Map<String, List<String>> verdicts) {
        System.out.printf(
                "== %s: %d files%n",
                group, verdicts.values().stream().mapToInt(List::size).sum());
        verdicts.forEach((verdict, files) -> {
            System.out.printf("-- %s: %d%n", verdict, files.size());
            if (!verdict.equals(ACCEPTED)) {
                files.forEach(System.out::print);
            }
        });
    }
}
