package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Packages for another kind of machine than the one that packs, of a program in name only. */
@Tag("integration")
final class OtherKindTest {

    @TempDir
    Path work;

    @Test
    void aCrossPackageHasOnlyBinariesOfTheTargetArchitecture() throws IOException {
        Path app = app();
        BashRunner.program(work.resolve("runtime/bin/java"), "java of that kind");
        BashRunner.program(work.resolve("core"), "core of that kind");
        BashRunner.program(work.resolve("db"), "etcd of that kind");
        BashRunner.program(work.resolve("fs"), "fs of that kind");

        BashRunner.Result result = pack(
                app,
                "%1$s/runtime %1$s/db %1$s/fs %1$s/core".formatted(work),
                "bin/xray",
                "bin/java",
                "bin/covey-fs",
                "bin/covey-etcd");

        assertThat(result.err()).contains("packing covey-linux-arm64.tar.gz");
        assertThat(result.out())
                .contains("core of that kind", "fs of that kind", "etcd of that kind", "java of that kind");
        assertThat(result.out()).contains("Architecture: arm64").doesNotContain("this machine's");
    }

    @Test
    void packagingFailsWithoutARuntimeForTheTargetArchitecture() throws IOException {
        BashRunner.Result result = pack(app(), "'' ''");

        assertThat(result.exit()).isNotZero();
        assertThat(work.resolve("out")).isEmptyDirectory();
    }

    private Path app() throws IOException {
        Path app = work.resolve("app");
        BashRunner.program(
                app.resolve("bin/covey-bundle"),
                Files.readString(BashRunner.ROOT.resolve("node/src/main/package/bin/covey-bundle")));
        BashRunner.program(app.resolve("bin/xray"), "this machine's core");
        BashRunner.program(app.resolve("bin/covey-etcd"), "this machine's etcd");
        Files.createDirectories(app.resolve("lib"));
        Files.createDirectories(app.resolve("share"));
        return app;
    }

    /** Packs, then prints these files of the tarball and what the .deb says of itself. */
    private BashRunner.Result pack(Path app, String of, String... files) {
        return BashRunner.withTools(
                work, Map.of(), """
                . '%1$s/tools/package.sh' && root='%1$s' app='%2$s' out='%3$s/out' && mkdir "$out"
                make_package "$out" arm64 1.0 %4$s || exit 1
                for file in %5$s; do
                    tar -xzOf "$out"/covey-linux-arm64.tar.gz --wildcards "*$file"
                done
                ! have dpkg-deb || dpkg-deb -f "$out"/covey_1.0_arm64.deb
                """.formatted(BashRunner.ROOT, app, work, of, String.join(" ", files)));
    }
}
