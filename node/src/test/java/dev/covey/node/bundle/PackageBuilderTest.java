package dev.covey.node.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.model.ProblemException;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A home whose packer only says that it ran. */
final class PackageBuilderTest {
    @TempDir
    Path home;

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws IOException {
        Files.createDirectories(home.resolve("lib"));
        Files.writeString(home.resolve("lib/covey.jar"), "one");
        packer("echo run >>'" + home.resolve("runs") + "'; cat \"$0\" >\"$1\"");
    }

    @Test
    void theProgramIsPackedOnce() throws IOException {
        PackageTarball first = new PackageBuilder(home, folder).tarball();
        PackageTarball again = new PackageBuilder(home, folder).tarball();

        assertThat(again).isEqualTo(first);
        assertThat(first.sha256()).matches("[0-9a-f]{64}");
        assertThat(home.resolve("runs")).hasContent("run");
    }

    @Test
    void nodesOfOneProgramShareItsPackage() throws IOException {
        PackageTarball first = new PackageBuilder(home, folder).tarball();
        PackageTarball second = new PackageBuilder(home, folder.resolve("another")).tarball();

        assertThat(second).isEqualTo(first);
        assertThat(home.resolve("runs")).hasContent("run");
    }

    @Test
    void aChangedProgramIsRepackedAndTheOldPackageDeleted() throws IOException {
        Path old = new PackageBuilder(home, folder).tarball().file();
        Files.writeString(home.resolve("lib/covey.jar"), "longer");

        Path now = new PackageBuilder(home, folder).tarball().file();

        assertThat(now).exists().isNotEqualTo(old);
        assertThat(old).doesNotExist();
    }

    @Test
    void aDeletedPackageIsRebuilt() throws IOException {
        PackageBuilder builder = new PackageBuilder(home, folder);
        Files.delete(builder.tarball().file());

        assertThat(builder.tarball().file()).exists();
    }

    @Test
    void thePackersErrorOutputIsInTheProblem() throws IOException {
        packer("echo 'no space left' >&2; exit 1");

        assertThatThrownBy(() -> new PackageBuilder(home, folder).tarball())
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("no space left");
    }

    @Test
    void stoppingTheBuilderKillsThePackerAndItsChildren() throws IOException {
        Path running = home.resolve("running");
        packer("sleep 1000 & echo $! >'" + running + "'; wait");
        PackageBuilder builder = new PackageBuilder(home, folder);
        try (TaskRunner tasks = new TaskRunner("test")) {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            tasks.execute(() -> {
                builder.prepare();
                ended.complete(null);
            });
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            Files.exists(running) && !Files.readString(running).isBlank());
            builder.stop();
            await().atMost(Duration.ofMinutes(1)).until(ended::isDone);
            await().atMost(Duration.ofMinutes(1)).until(() -> !isAlive(running));
        }
    }

    private static boolean isAlive(Path pid) throws IOException {
        return ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                .filter(ProcessHandle::isAlive)
                .isPresent();
    }

    @Test
    void theScriptNamesThePackageAndItsDigest() {
        PackageBuilder builder = new PackageBuilder(home, folder);

        String script = builder.installScript("https://[2001:db8::1]:8443/package");

        assertThat(script)
                .startsWith("#!/bin/sh")
                .contains("folder='https://[2001:db8::1]:8443/package'")
                .contains("='" + builder.tarball().sha256() + "'")
                .contains("=''")
                .doesNotContain("@URL@", "@AMD64@", "@ARM64@");
    }

    @Test
    void aPackageForAnotherArchitectureIsServedOnceProvided() throws IOException {
        PackageBuilder builder = new PackageBuilder(home, folder);
        PackageTarball own = builder.tarball();
        String other = own.architecture().equals("arm64") ? "amd64" : "arm64";
        assertThat(builder.tarball(other)).isEmpty();

        Files.writeString(folder.resolve("covey-linux-" + other + ".tar.gz"), "a package");

        PackageTarball put = builder.tarball(other).orElseThrow();
        assertThat(put.architecture()).isEqualTo(other);
        assertThat(builder.installScript("https://a.test/package")).contains(put.sha256());
        Files.writeString(home.resolve("lib/covey.jar"), "a new version");
        assertThat(new PackageBuilder(home, folder).tarball().file()).isNotEqualTo(own.file());
        assertThat(put.file()).as("stays when the own one is packed again").exists();
    }

    @Test
    void aUrlThatWouldBreakOutOfTheScriptIsRefused() {
        assertThatThrownBy(() -> new PackageBuilder(home, folder).installScript("https://x/'; rm -rf /;'"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("folderUrl");
    }

    private void packer(String body) throws IOException {
        Path packer = home.resolve("bin/covey-bundle");
        Files.createDirectories(home.resolve("bin"));
        Files.writeString(packer, "#!/bin/sh\n" + body + "\n");
        assertThat(packer.toFile().setExecutable(true)).isTrue();
    }
}
