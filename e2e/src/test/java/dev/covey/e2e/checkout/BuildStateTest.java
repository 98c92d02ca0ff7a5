package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When ./covey builds and when it does not, on a checkout of one source file. */
final class BuildStateTest {
    /** A build that takes no time and says that it ran. */
    private static final String BUILD = """
            build_all() {
                echo built
                app=$root/build/app jdk=$root/jdk
                printf 'digest=%q\\njdk=%q\\napp=%q\\n' "$(digest)" "$jdk" "$app" >"$state"
            }
            jdk='' app=''
            ensure_built
            """;

    private static final String EXTRAS = BUILD + "ensure_extras";

    @TempDir
    Path root;

    private Path source;

    @BeforeEach
    void checkout() throws IOException {
        source = root.resolve("node/src/main/java/Main.java");
        Files.createDirectories(root.resolve("node/src/main/java"));
        Files.writeString(source, "class Main {}");
        Files.writeString(root.resolve("pom.xml"), "<project/>");
        BashRunner.program(root.resolve("build/app/bin/covey"), "");
        BashRunner.program(root.resolve("jdk/bin/java"), "");
        Files.createDirectories(root.resolve("build/app/share"));
        age(root, "2026-01-01T00:00:00Z");
        assertThat(ensureBuilt()).isEqualTo("built");
        age(root.resolve("build/state"), "2026-01-02T00:00:00Z");
    }

    @Test
    void nothingIsBuiltWhileNothingChanges() {
        assertThat(ensureBuilt()).isEmpty();
    }

    @Test
    void aChangedFileTriggersABuild() throws IOException {
        Files.writeString(source, "class Main { int x; }");
        assertThat(ensureBuilt()).isEqualTo("built");
        assertThat(ensureBuilt()).isEmpty();
    }

    @Test
    void aRemovedFileTriggersABuild() throws IOException {
        Files.delete(source);
        assertThat(ensureBuilt()).isEqualTo("built");
    }

    @Test
    void aNewTimestampAloneTriggersNoBuild() throws IOException {
        Files.writeString(source, "class Main {}");
        assertThat(ensureBuilt()).isEmpty();
    }

    @Test
    void changedTestCodeTriggersNoBuild() throws IOException {
        Path test = root.resolve("node/src/test/java/MainTest.java");
        Files.createDirectories(root.resolve("node/src/test/java"));
        Files.writeString(test, "class MainTest {}");
        assertThat(ensureBuilt()).isEmpty();
    }

    @Test
    void aMissingJdkTriggersABuild() throws IOException {
        Files.delete(root.resolve("jdk/bin/java"));
        assertThat(ensureBuilt()).isEqualTo("built");
    }

    @Test
    void aChangedDocumentRebuildsOnlyTheSite() throws IOException {
        BashRunner.program(root.resolve("tools/site"), """
                dist=${0%/tools/site}/site/target/dist
                mkdir -p "$dist" && echo page >"$dist/vpn.html"
                """);
        Files.writeString(root.resolve("README.md"), "# Covey");
        assertThat(ensureBuilt()).isEmpty();
        assertThat(root.resolve("build/app/share/docs")).doesNotExist();
        assertThat(BashRunner.withTools(root, Map.of(), EXTRAS).out()).isEmpty();
        assertThat(root.resolve("build/app/share/docs/vpn.html.gz")).exists();
    }

    @Test
    void aStartDoesNotWaitForTheSiteAndTheClassCaches() throws IOException {
        BashRunner.program(root.resolve("tools/site"), "timeout 60 cat ${0%/*}/started");
        BashRunner.program(root.resolve("build/app/bin/covey-warm"), "touch $0.ran");

        BashRunner.Result result = BashRunner.withTools(root, Map.of(), BUILD + """
                available_megabytes() { echo 4000; }
                mkfifo $root/tools/started
                start_extras
                has_extras || echo started
                echo >$root/tools/started
                flock $app/extras.lock true && has_extras && echo complete
                """);

        assertThat(result.out()).isEqualTo("started\ncomplete\n");
        assertThat(root.resolve("build/app/bin/covey-warm.ran")).exists();
    }

    @Test
    void aConsoleThatFailsToBuildFailsTheBuild() throws IOException {
        BashRunner.program(root.resolve("console/bin/npm"), "echo syntax error; exit 1");

        BashRunner.Result result = BashRunner.withTools(root, Map.of(), """
                for skipped in check_machine need_java build_go run_maven; do eval "$skipped() { :; }"; done
                find_node() { echo $root/console/bin; }
                publish() { echo published; exit; }
                ensure_built
                """);

        assertThat(result.err()).contains("syntax error", "The console failed to build");
        assertThat(result.out()).isEmpty();
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void aSiteThatFailsToBuildStopsNothingAndIsNotTriedAtEveryStart() throws IOException {
        BashRunner.program(root.resolve("build/app/bin/covey-etcd"), "");
        BashRunner.program(root.resolve("tools/site"), "exit 1");
        Files.writeString(root.resolve("README.md"), "# Covey");
        age(root.resolve("README.md"), "2026-01-03T00:00:00Z");
        BashRunner.Result first = BashRunner.withTools(root, Map.of(), EXTRAS);
        assertThat(first.exit()).isZero();
        assertThat(first.err()).contains("The documentation failed to build");
        assertThat(BashRunner.withTools(root, Map.of(), EXTRAS).err()).isEmpty();
    }

    @Test
    void theNextStartReportsOnceThatTheSiteFailedInTheBackground() throws IOException {
        BashRunner.program(root.resolve("tools/site"), "timeout 60 cat ${0%/*}/started; exit 1");

        BashRunner.Result result = BashRunner.withTools(root, Map.of(), BUILD + """
                available_megabytes() { echo 4000; }
                mkfifo $root/tools/started
                start_extras
                echo >$root/tools/started
                flock $app/extras.lock true
                start_extras
                start_extras
                """);

        assertThat(result.err()).containsOnlyOnce("The documentation failed to build");
    }

    @Test
    void anEditDuringTheConsolesBuildTriggersAnotherBuild() throws IOException {
        BashRunner.program(root.resolve("console/bin/npm"), """
                [ "$1" = run ] || exit 0
                echo built >>../build/builds
                until [ page.tsx -nt ../build/builds ]; do touch page.tsx; done
                mkdir -p dist && touch dist/index.html
                """);

        BashRunner.withTools(root, Map.of(), "find_node() { echo $root/console/bin; }; build_console; build_console");

        assertThat(root.resolve("build/builds")).hasContent("built\nbuilt");
    }

    private String ensureBuilt() {
        BashRunner.Result result = BashRunner.withTools(root, Map.of(), BUILD);
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out().strip();
    }

    /** Sources are older than their build, and a change is younger, by more than a clock's tick. */
    private static void age(Path tree, String time) throws IOException {
        FileTime old = FileTime.from(Instant.parse(time));
        try (var files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, old);
            }
        }
    }
}
