package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual pages and completions of the packages, and the notes of a release. */
@Tag("integration")
final class ManualPagesTest {
    @TempDir
    Path work;

    @Test
    void theDebHasAPageForEachCommandAndTheCompletions() {
        BashRunner.Result result = run("""
                app=$root/node/target/app; cd '%s'
                add_manuals covey/share 0.1.0 && tar -czf covey-linux-all.tar.gz covey &&
                    make_deb . all 0.1.0 && dpkg-deb --extract covey_0.1.0_all.deb root || exit 1
                cd root/usr/share; find . -type f; zcat man/man1/covey{,-user,-backup,-up}.1.gz
                """.formatted(work));

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .contains("./bash-completion/completions/covey", "./zsh/vendor-completions/_covey", "covey.fish")
                .contains(".BR covey\\-join\\-info (1)", "./man/man1/covey-join-info.1.gz")
                .contains(".SS \"covey user create\"", ".SS \"covey backup repository list\"")
                .contains("\\fB\\-\\-limit\\fR \\fISIZE\\fR", "\\&covey user create anna")
                .doesNotContain("${", "%%", "%n");
    }

    @Test
    void theChangelogHasASectionForThisVersion() {
        assertThat(run("release_notes \"$(package_version)\" <$root/CHANGELOG.md")
                        .exit())
                .isZero();
        String notes = "printf '## Unreleased\\nnext\\n## 0.2.0\\n### New\\ntwo\\n## 0.1.0\\none\\n' | release_notes ";
        assertThat(run(notes + "0.2.0").out()).isEqualTo("### New\ntwo\n");
        assertThat(run(notes + "0.3.0~snapshot").out()).isEqualTo("next\n");
        assertThat(run(notes + "0.3.0").exit()).isNotZero();
    }

    private static BashRunner.Result run(String script) {
        return BashRunner.withTools(
                BashRunner.ROOT,
                Map.of("JAVA_HOME", System.getProperty("java.home")),
                ". $root/tools/package.sh; . $root/tools/release.sh\n" + script);
    }
}
