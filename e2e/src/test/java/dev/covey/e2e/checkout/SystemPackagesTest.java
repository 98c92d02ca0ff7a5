package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the scripts do to a machine when they install its packages. */
final class SystemPackagesTest {

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1", "kill $BASHPID, 130"})
    void onlyTheServicesThatWereEnabledBeforeStayEnabled(String end, String status) {
        BashRunner.Result result = BashRunner.withTools(root, Map.of(), """
                cd $root && mkdir -p usr/sbin etc/rc2.d etc/systemd/system/a.wants
                enable() { ln -s x etc/rc2.d/S01$1 && ln -s x etc/systemd/system/a.wants/$1; }
                installer() { enable new; usr/sbin/policy-rc.d; echo $?; %s; }
                enable old
                without_services $root installer
                echo $?
                find etc usr ! -type d | sort
                """.formatted(end));

        assertThat(result.out().lines())
                .containsExactly(
                        "101", status, "etc/rc2.d/K01new", "etc/rc2.d/S01old", "etc/systemd/system/a.wants/old");
    }

    @ParameterizedTest
    @CsvSource({"'', bind9", "yes, bind9", "no, refused"})
    void missingPackagesAreNamedAndNeverInstalledAgainstTheAnswer(String answer, String outcome) {
        BashRunner.Result result = BashRunner.withTools(root, Map.of("COVEY_INSTALL", answer), """
                is_root() { :; }; have() { :; }; has_package() { [ $1 = git ]; }
                without_services() { echo "${@:3}"; }
                apt_install git bind9 || echo refused
                """);

        assertThat(result.err()).contains("missing: bind9\n");
        assertThat(result.out()).isEqualTo(outcome + "\n");
    }
}
