package dev.covey.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.ProblemException;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.fixtures.ReleaseSigner;
import dev.covey.runtime.time.Clock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases are signed by gpg, checked by gpgv, and served by a real web server. */
@Tag("integration")
final class SignedReleasesTest {
    private final Path folder;
    private final ReleaseSigner signer;
    private final SignedReleases releases;
    private final String source;

    SignedReleasesTest(@TempDir Path folder) {
        this.folder = folder;
        signer = ReleaseSigner.create(folder);
        signer.run("""
                mkdir -p release covey apt/pool
                tar -czf release/covey-linux-$(machine).tar.gz covey
                index_release release 1.2.0~snapshot
                """);
        releases = new SignedReleases(signer.keyring(), folder.resolve("got"), Clock.system());
        source = folder + "/release";
    }

    private Path download(String from) {
        return releases.download(releases.find(from, Optional.empty())
                .packages()
                .values()
                .iterator()
                .next());
    }

    private void assertRefused(String from, String why) {
        assertThatThrownBy(() -> download(from))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(why)
                .hasMessageNotContaining("secret");
    }

    @Test
    void aReleaseComesFromADirectoryOrAUrl() {
        assertThat(releases.find(source, Optional.empty()).version()).hasToString("1.2.0");
        HttpServer server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), folder, SimpleFileServer.OutputLevel.NONE);
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            assertThat(download(url + "/release"))
                    .hasSameBinaryContentAs(
                            Path.of(source, "covey-linux-" + PackageBuilder.architecture() + ".tar.gz"));
            assertRefused(url + "/other", "does not exist");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void everyChangedFileIsRefused() {
        signer.run("echo >>release/covey-linux-$(machine).tar.gz");
        assertRefused(source, "tar.gz does not match");
        assertThat(folder.resolve("got")).isEmptyDirectory();
        signer.run("echo 1.3.0 >release/VERSION");
        assertRefused(source, "VERSION does not match");
        signer.run("COVEY_SIGNING_KEY= index_release release 1.3.0");
        assertRefused(source, "no valid signature");
        signer.run("rm release/SHA256SUMS.gpg");
        assertRefused(source, "SHA256SUMS.gpg is missing");
        signer.run("truncate -s 9M release/SHA256SUMS");
        assertRefused(source, "too large");
    }

    @Test
    void aRevokedUnknownOrMissingKeyIsRefused(@TempDir Path other) {
        signer.run("sed 's/^:-/-/' gpg/openpgp-revocs.d/* | gpg --import; gpg --export" + " >release-keys.gpg");
        assertRefused(source, "no valid signature");
        signer.run("cp " + ReleaseSigner.create(other).keyring() + " .");
        assertRefused(source, "no valid signature");
        signer.run("rm release-keys.gpg");
        assertRefused(source, "gpg --export");
    }

    @Test
    void anAptRepositoryIsCheckedFromItsIndexToThePackage() {
        signer.run("for v in 1.9.0 1.10.0; do make_deb release $(machine) $v; done; mv release/*.deb" + " apt/pool");
        signer.publishApt("Valid-Until: Fri, 01 Jan 2100 00:00:00 UTC");
        String apt = "deb %s/apt stable main".formatted(folder);
        assertThat(releases.find(apt, Optional.empty()).version()).hasToString("1.10.0");
        assertThat(releases.find(apt, ReleaseVersion.parse("1.9.0")).version()).hasToString("1.9.0");
        assertThat(download(apt)).isNotEmptyFile();
        signer.run("cp -r apt/dists/stable apt/dists/testing");
        assertRefused(apt.replace("stable", "testing"), "another suite");
        signer.run("echo >>apt/dists/stable/main/binary-$(machine)/Packages.gz");
        assertRefused(apt, "Packages.gz does not match");
        signer.publishApt("Valid-Until: Sat, 01 Jan 2000 00:00:00 UTC");
        assertRefused(apt, "expired");
        signer.run("sed -i /Valid-Until/d apt/dists/stable/InRelease");
        assertRefused(apt, "no valid signature");
    }

    @Test
    void malformedSourcesAreRefused() {
        for (String bad : List.of(
                "relative",
                "ftp://host/",
                "https://me:secret@host/",
                "https://host/?secret",
                "deb /x ../y main",
                "deb /x",
                "/a\0b")) {
            assertRefused(bad, "source must ");
        }
        for (String bad : List.of("http://[/", "http://127.0.0.1:99999/")) {
            assertRefused(bad, "Cannot read a release at " + bad);
        }
    }
}
