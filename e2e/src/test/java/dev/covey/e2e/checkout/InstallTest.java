package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.node.bundle.PackageBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that a master hands to a bare machine, with a program that only says its name. */
@Tag("integration")
final class InstallTest {
    @TempDir
    Path work;

    private static final String PACKAGE = "/package/covey-linux-%s64.tar.gz"
            .formatted(System.getProperty("os.arch").equals("aarch64") ? "arm" : "amd");

    private final Map<String, String> places = new HashMap<>();
    private FileServer server;
    private Path prefix;
    private Path bin;

    @BeforeEach
    void master() throws IOException {
        server = new FileServer();
        prefix = work.resolve("opt");
        bin = work.resolve("bin");
        places.put("COVEY_DATA_DIR", work.resolve("data").toString()); // the machine may have a node of its own
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aBareMachineGetsTheProgramAndJoins() throws IOException {
        BashRunner.Result result = install(script("one"), "join", "covey1-abc");

        assertThat(result.err()).startsWith("covey: getting the program (http://127.0.0.1");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("one: join covey1-abc\n");
        assertThat(BashRunner.run(Map.of(), bin.resolve("covey").toString(), "status")
                        .out())
                .isEqualTo("one: status\n");
    }

    @Test
    void aJoinStringOnTheInputReachesTheProgram() throws IOException {
        places.put("COVEY_PREFIX", prefix.toString());
        places.put("COVEY_BIN", bin.toString());
        places.put("covey", script("one", "cat"));
        String line = "echo covey1-abc | sh -c \"$covey\" install.sh join - --service";

        assertThat(BashRunner.run(places, "sh", "-c", line).out()).isEqualTo("one: join - --service\ncovey1-abc\n");
    }

    @Test
    void theProgramIsWarmedUpUnlessDisabled() throws IOException {
        install(script("one"), "status");
        assertThat(prefix.resolve("covey/warm")).exists();

        places.put("COVEY_WARM", "no");
        install(script("two"), "status");
        assertThat(prefix.resolve("covey/warm")).doesNotExist();
    }

    @Test
    void anInstalledVersionIsNotDownloadedAgain() throws IOException {
        String script = script("one");
        install(script, "join", "a");

        BashRunner.Result again = install(script, "join", "b");

        assertThat(again.err()).isEmpty();
        assertThat(again.out()).isEqualTo("one: join b\n");
        assertThat(server.requests()).isEqualTo(1);
    }

    @Test
    void aNewVersionReplacesTheOldOne() throws IOException {
        install(script("one"), "status");

        BashRunner.Result result = install(script("two"), "status");

        assertThat(result.out()).isEqualTo("two: status\n");
        try (var folders = Files.list(prefix)) {
            assertThat(folders).hasSize(2); // the link and the new version
        }
    }

    @Test
    void aNodeKeepsItsVersionUnlessItLeavesItsCluster() throws IOException {
        install(script("one"), "status");
        Files.writeString(work.resolve("node.json"), "{}");
        places.put("COVEY_DATA_DIR", work.toString());
        String newer = script("two");

        BashRunner.Result result = install(newer, "up");

        assertThat(result.out()).isEqualTo("one: up\n");
        assertThat(result.err()).contains("covey upgrade");
        assertThat(install(newer, "join", "--leave-current").out()).startsWith("two:");
    }

    @Test
    void theReadmeHasTheInstallLineExactlyIfReleasesArePublished() throws IOException {
        String line = BashRunner.withTools(BashRunner.ROOT, Map.of(), ". $root/tools/package.sh; install_line")
                .out();

        assertThat(Files.readAllLines(BashRunner.ROOT.resolve("README.md")))
                .filteredOn(each -> each.contains("install.sh"))
                .containsExactlyElementsOf(line.lines().toList());
    }

    @Test
    void aPackageWithAWrongDigestIsRefused() throws IOException {
        String script = script("one");
        server.put(PACKAGE, new byte[] {1, 2, 3});

        BashRunner.Result result = install(script, "join", "covey1-abc");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("The SHA-256 of", "Nothing was installed");
        assertThat(prefix).isEmptyDirectory();
        assertThat(bin).isEmptyDirectory();
    }

    @Test
    void aMissingPackageForThisArchitectureIsReported() throws IOException {
        String script = script("one").replaceAll("digest_(...)64='.*'", "digest_$164=''");

        BashRunner.Result result = install(script, "join", "covey1-abc");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("This master has no package for", "./dev package");
        assertThat(server.requests()).isZero();
    }

    @Test
    void aFailedCommandRemovesTheProgramUnlessANodeExists() throws IOException {
        Path data = Files.createDirectory(work.resolve("data"));
        String script = script("one", "echo refused >&2; exit 5");

        BashRunner.Result result = install(script, "join", "covey1-abc", "--data-dir", data.toString());

        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.err()).contains("refused", "the program is removed again");
        assertThat(prefix).isEmptyDirectory();
        assertThat(bin).isEmptyDirectory();

        Files.writeString(data.resolve("node.json"), "{}");
        result = install(script, "join", "covey1-abc", "--data-dir=" + data);
        assertThat(result.exit()).isEqualTo(5);
        assertThat(prefix).as("the program of a node that could not start").isNotEmptyDirectory();
    }

    @Test
    void aFailedCommandKeepsAnExistingInstallation() throws IOException {
        install(script("one"), "status");

        install(script("two", "exit 1"), "status", "--data-dir", work.toString());

        assertThat(prefix.resolve("covey")).exists();
    }

    @Test
    void aTruncatedScriptDoesNothing() throws IOException {
        String script = script("one");

        install(script.substring(0, script.indexOf("\ninstall_covey ")), "join", "covey1-abc");

        assertThat(prefix).doesNotExist();
    }

    /** The script of a master whose program says {@code name} and its arguments. */
    private String script(String name) throws IOException {
        return script(name, "");
    }

    private String script(String name, String then) throws IOException {
        Path home = work.resolve("home-" + name);
        BashRunner.program(home.resolve("covey/bin/covey"), "#!/bin/sh\necho " + name + ": \"$@\"\n" + then + "\n");
        BashRunner.program(home.resolve("covey/bin/covey-warm"), "#!/bin/sh\ntouch \"${0%/*}/../warm\"\n");
        BashRunner.program(home.resolve("covey/runtime/bin/java"), "#!/bin/sh\n");
        Files.createDirectories(home.resolve("lib"));
        BashRunner.program(
                home.resolve("bin/covey-bundle"), "#!/bin/sh\nexec tar -C '%s' -czf \"$1\" covey\n".formatted(home));
        PackageBuilder builder = new PackageBuilder(home, work.resolve("bundle-" + name));
        server.put(PACKAGE, Files.readAllBytes(builder.tarball().file()));
        return builder.installScript(server.url("/package"));
    }

    private BashRunner.Result install(String script, String... arguments) throws IOException {
        Path file = work.resolve("install.sh");
        Files.writeString(file, script);
        places.put("COVEY_PREFIX", prefix.toString());
        places.put("COVEY_BIN", bin.toString());
        String[] command = new String[arguments.length + 2];
        command[0] = "sh";
        command[1] = file.toString();
        System.arraycopy(arguments, 0, command, 2, arguments.length);
        return BashRunner.run(places, command);
    }
}
