package dev.covey.e2e.acceptance.install;

import static dev.covey.e2e.acceptance.UpgradeLab.NEXT;
import static dev.covey.e2e.acceptance.UpgradeLab.PATCH;
import static dev.covey.e2e.acceptance.UpgradeLab.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PrintedTable;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.UpgradeLab;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the previous release upgrades itself to this build, and goes back. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public final class UpgradeTest {
    private static final String BREAK_SERVER = "sed -i '2i [ \"$1\" != server ] || { echo broken; exit 1; }' bin/covey";

    /** Static, so that it is deleted after the lab has closed. */
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    static Path releases;

    record Masters(UpgradeLab lab, LabHost a, LabHost b, LabHost c) {}

    @RegisterExtension
    static final ClassCluster<Masters> CLUSTER =
            new ClassCluster<Masters>(UpgradeTest::threeMasters).skipAfterFailure();

    /** Has a lab of its own, which closes before the cluster of the other tests starts. */
    @Test
    @Order(1)
    @Tag("long")
    void aSingleMasterFromADebianPackageUpgradesFromAptAndIsRepairedByHand(@TempDir Path folder) {
        TestMachines.play(machines -> singleMaster(machines, new UpgradeLab(machines, folder)));
    }

    @Test
    @Order(2)
    void aNewClusterHasNoLevelToReach() {
        LabHost a = CLUSTER.get().a();
        assertThat(TestMachines.asked(a, "upgrade").has("next"))
                .as("a new cluster has a level to reach")
                .isFalse();
    }

    @Test
    @Order(3)
    void aBrokenReleaseRollsBack() {
        UpgradeLab lab = CLUSTER.get().lab();
        LabHost a = CLUSTER.get().a();
        assertThat(lab.refused(a, "covey upgrade --from /srv/covey-" + PATCH + " --node-timeout 10s"))
                .contains("so the node returned to " + PREVIOUS)
                .containsOnlyOnce("restarting");
        lab.awaitVersions(PREVIOUS, PREVIOUS, PREVIOUS);
        lab.awaitThreeVotes();
    }

    @Test
    @Order(4)
    void anUpgradeSurvivesTheHandover() {
        UpgradeLab lab = CLUSTER.get().lab();
        LabHost a = CLUSTER.get().a();
        LabHost c = CLUSTER.get().c();
        PrintedTable.assertFilled(lab.run(a, "covey upgrade --from /srv/covey-" + PATCH + " --plan"));
        lab.runDocumented(a, "--plan");
        lab.awaitVersions(NEXT, NEXT, NEXT);
        assertThat(TestMachines.asked(a, "operations").toString()).contains("taken over");
        assertThat(c.run("ls -d /opt/covey-*").lines()).as("kept versions").hasSize(2);
    }

    @Test
    @Order(5)
    void oneNodeReturnsToItsPreviousVersion() {
        UpgradeLab lab = CLUSTER.get().lab();
        LabHost a = CLUSTER.get().a();
        lab.run(a, "covey upgrade --back --node c");
        lab.awaitVersions(NEXT, NEXT, PREVIOUS);
    }

    @Test
    @Order(6)
    void aRollbackThatWouldLoseTheQuorumIsRefused() {
        UpgradeLab lab = CLUSTER.get().lab();
        LabHost a = CLUSTER.get().a();
        LabHost b = CLUSTER.get().b();
        LabHost c = CLUSTER.get().c();
        c.run("kill $(cat /var/lib/covey/run/supervisor.pid)");
        VpnTestCluster.until(
                "one master is down",
                () -> TestMachines.asked(a, "masters").at("/quorum/reached").asInt() == 2);
        assertThat(lab.refused(a, "covey upgrade --back")).contains("without losing quorum");
        assertThat(lab.refused(b, "covey upgrade local --back")).contains("'c' is unreachable");
    }

    private static Masters threeMasters(TestMachines machines) {
        UpgradeLab lab = new UpgradeLab(machines, releases);
        Path first = lab.releasePrevious("");
        lab.release(PATCH, BREAK_SERVER);
        lab.release(NEXT, "");
        LabHost a = machines.host("a", 1);
        LabHost b = machines.host("b", 2);
        LabHost c = machines.host("c", 3);
        List.of(a, b, c).forEach(host -> lab.install(host, first));
        lab.create(a);
        lab.join(b, "master");
        lab.join(c, "master");
        lab.awaitThreeVotes();
        // A busy machine may elect another master at any time.
        List.of(a, b, c).forEach(lab::offerReleases);
        return new Masters(lab, a, b, c);
    }

    private static void singleMaster(TestMachines machines, UpgradeLab lab) {
        lab.releasePrevious("");
        lab.release(PATCH, BREAK_SERVER);
        lab.release(NEXT, "cp $app/bin/covey-bundle bin");
        lab.signer.run("""
                for v in $(cat covey-*/VERSION); do make_deb covey-$v $(machine) $v; done
                mkdir -p apt/pool; mv covey-*/*.deb apt/pool
                """);
        lab.signer.publishApt("Origin: test");
        LabHost host = machines.host("single", 1);
        host.startSystemd();
        lab.offerReleases(host);
        lab.run(host, "cp -r %s/apt .".formatted(lab.signer.folder()));
        String install = "COVEY_WARM=no dpkg -i apt/pool/covey_%s_*";
        lab.run(host, install.formatted(PREVIOUS));
        lab.create(host);

        assertThat(lab.refused(
                        host, "covey upgrade --from 'deb /srv/apt stable main' --to " + PATCH + " --node-timeout 10s"))
                .contains("so the node returned to " + PREVIOUS);
        // An unattended upgrade changes nothing, not even at the next start. The package needs no key.
        assertThat(lab.run(host, install.formatted(NEXT))).contains("run 'covey upgrade'");
        assertThat(
                        lab.run(
                                host,
                                "rm /etc/covey/release-keys.gpg; systemctl restart covey; covey up --service; /usr/bin/covey --version"))
                .contains("covey " + PREVIOUS);
        lab.awaitVersions(PREVIOUS);

        VpnTestCluster.until(
                "the node warns", () -> lab.run(host, "covey nodes -o json").contains("apt has delivered"));

        // The new version gets class caches if the running one has any.
        lab.run(host, "mkdir -p /opt/covey/cache && touch /opt/covey/cache/server.aot");
        lab.run(host, "covey upgrade && rm /opt/covey.previous/cache/server.aot");
        lab.awaitVersions(NEXT);
        assertThat(lab.run(host, "/usr/bin/covey --version; ls /opt/covey/cache"))
                .contains(NEXT, "server.aot");

        lab.run(host, "cd /opt/covey && " + BREAK_SERVER);
        // systemctl fails only if the program has exited before systemd notices its start.
        lab.run(host, "systemctl restart covey || true");
        assertThat(lab.refused(host, "covey upgrade local --back")).contains("--force");
        lab.runDocumented(host, "--force");
        lab.awaitVersions(PREVIOUS);

        lab.run(host, "dpkg --remove covey");
        assertThat(host.run("ls /opt /usr/local/bin /etc/systemd/system")).doesNotContain("covey");
    }
}
