package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tarball and the .deb of {@code ./dev package}, on a machine without Java. */
@Tag("acceptance")
@Tag("long")
final class PackagedTest {

    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String NOTHING_SET = "env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin ";
    private static final String OURS =
            "find /etc /opt /usr /var -xdev -path /usr/share/bash-completion -prune -o -iname"
                    + " '*covey*' -print | sort";

    private NamespaceLab lab;
    private LabHost host;

    /** Packs what Maven built, as {@code ./dev package} does, and takes Java away. */
    @BeforeEach
    void pack() {
        lab = NamespaceLab.open();
        host = lab.host("one", 1);
        Path root = Path.of("..").toAbsolutePath().normalize();
        host.run(SOON, """
                root='%s' app='%s' && export JAVA_HOME='%s' COVEY_XRAY='%s' && mkdir /srv/made
                . $root/tools/lib.sh && . $root/tools/package.sh
                make_package /srv/made "$(machine)" "$(package_version)" && rm -rf /srv/made/deb
                """.formatted(
                        root,
                        BuiltProgram.home(),
                        System.getProperty("java.home"),
                        TestMachines.program("xray", "COVEY_XRAY")));
        host.run("mount -t tmpfs none /usr/lib/jvm");
    }

    @AfterEach
    void away() {
        lab.close();
    }

    @Test
    void theTarballAndTheDebRunWithoutDependenciesAndTheDebUninstallsCleanly() {
        host.run(SOON, "mkdir /srv/any && tar -C /srv/any -xzf /srv/made/covey-linux-*.tar.gz");
        runs("/srv/any/covey/bin/covey ", "/srv/first");

        String before = host.run(OURS);
        host.run(SOON, "dpkg -i /srv/made/covey_*.deb");
        assertThat(host.run("ls /opt/covey/cache").split("\n"))
                .containsExactlyInAnyOrder("cli.aot", "server.aot", "worker.aot");
        runs("covey ", "/srv/second");
        host.run(SOON, "dpkg --remove covey");
        assertThat(host.run(OURS).replaceAll("/var/lib/dpkg/info/.*\n", "")).isEqualTo(before);
        host.run("dpkg --purge covey");
        assertThat(host.run(OURS)).isEqualTo(before);
        assertThat(host.run("dpkg-query -W -f '${db:Status-Status}' covey 2>&1 || true"))
                .doesNotContain("installed", "config-files");
    }

    private void runs(String covey, String data) {
        assertThat(host.run(NOTHING_SET + covey + "--version")).startsWith("covey ");
        String here = " --data-dir " + data;
        RunningProcess up = host.start("up" + data.replace('/', '-'), NOTHING_SET + covey + "up" + here);
        Awaitility.await(covey + "up")
                .atMost(SOON)
                .until(() -> !up.alive() || up.output().contains("Ctrl-C to stop"));
        assertThat(host.tried(SOON, NOTHING_SET + covey + "status" + here))
                .as(up::output)
                .contains("1 master, 1 worker", "1 route,");
        host.run("kill $(cat " + data + "/lock)");
        assertThat(up.await(SOON)).isNotEqualTo(1);
    }
}
