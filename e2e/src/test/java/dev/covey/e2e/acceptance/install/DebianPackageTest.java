package dev.covey.e2e.acceptance.install;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.node.fixtures.ShellRunner;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What dpkg does to a worker that runs from the .deb, with Debian 13's programs and systemd. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class DebianPackageTest {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String AGENT = "cat /var/lib/covey/run/ready";

    record Worker(LabHost host, String install, LabHost master) {}

    @RegisterExtension
    static final ClassCluster<Worker> CLUSTER = new ClassCluster<Worker>(DebianPackageTest::start).skipAfterFailure();

    /** Has a lab of its own, which closes before the cluster of the other tests starts. */
    @Test
    @Order(1)
    void aPurgeKeepsWhatMayBeTheOnlyCopy() {
        TestMachines.play(machines -> {
            LabHost host = machines.host("one", 1);
            Path postrm = Path.of(System.getProperty("covey.root", ".."), "tools/package/debian/postrm")
                    .toAbsolutePath();

            String said = host.run("""
                    set -e; mkdir -p /var/lib/covey-package /srv/nodes; cd /srv/nodes
                    mkdir -p worker/store master/store/etcd guests/guests/volumes backups reused
                    mkdir -p worker/guests/volumes
                    touch worker/guests/container-engine guests/guests/volumes/disk
                    touch backups/last.backup {worker,master,guests,backups,reused}/node.json
                    ls -d "$PWD"/* >/var/lib/covey-package/removed
                    touch -d tomorrow reused/node.json
                    sh %s purge
                    """.formatted(postrm));

            assertThat(host.run("ls /srv/nodes").lines()).containsExactly("backups", "guests", "master", "reused");
            assertThat(said).contains("rm -r '/srv/nodes/master'");
        });
    }

    @Test
    @Order(2)
    void anUpgradeOfThePackageLeavesTheNodeAndItsFilesAlone() {
        LabHost worker = CLUSTER.get().host();
        String agent = worker.run(AGENT);

        assertThat(worker.run(BOUND, CLUSTER.get().install())).contains("keeps running");

        assertThat(worker.run(AGENT)).isEqualTo(agent);
        assertThat(worker.run("ls -l /proc/%s/{exe,fd} | grep -E 'java|[.]jar'".formatted(agent.strip())))
                .contains("/opt/covey-")
                .doesNotContain("(deleted)");
    }

    @Test
    @Order(3)
    void aRemovalLeavesNothingRunningAndKeepsTheData() {
        LabHost worker = CLUSTER.get().host();
        worker.run(BOUND, "dpkg --remove covey");
        assertThat(worker.run("pgrep -l -r R,S,D 'xray|java'; nft list tables; ls /etc/systemd/system | grep covey; :"))
                .isEmpty();
        assertThat(worker.path("/var/lib/covey/node.json")).exists();
    }

    @Test
    @Order(4)
    void aPurgeRemovesTheDataOfAWorker() {
        LabHost worker = CLUSTER.get().host();
        worker.run(BOUND, "dpkg --purge covey");
        assertThat(worker.run("ls /var/lib /usr/lib /opt | grep covey; :")).isEmpty();
    }

    @Test
    @Order(5)
    void aNodeThatRunsFromACheckoutIsOfferedThePackage() {
        Worker worker = CLUSTER.get();
        LabHost master = worker.master();
        master.run("mkdir -p /root/packages");
        ShellRunner.must(
                "cp",
                "-rT",
                worker.host().path("/root/packages").toString(),
                master.path("/root/packages").toString());

        assertThat(master.run(BOUND, worker.install())).contains("keeps running from /", "run 'covey upgrade'");
        assertThat(master.path("/usr/lib/covey/cache/release/SHA256SUMS")).exists();
    }

    private static Worker start(TestMachines machines) {
        LabHost master = machines.host("master", 1);
        LabHost worker = machines.host("worker", 2, HostCondition.DEBIAN_13);
        machines.start(master, "create", "create lab --no-worker");
        machines.startSite(master, 443);
        // The class caches take a minute to make, and PackagedTest looks at them.
        String install = "COVEY_WARM=no dpkg -i /root/packages/" + BuiltPackages.deb(worker, "0.1.0");
        worker.startSystemd();
        worker.run(BOUND, install);
        worker.run(
                BOUND,
                "covey join --service --node-name worker  " + machines.value(master, "join-info --purposes vpn"));
        machines.covey(master, "inbound create door --node worker --port 443 --masquerade 10.77.0.1:443");
        until("Xray listens", () -> !worker.run("ss -Hltn sport = 443").isBlank());
        return new Worker(worker, install, master);
    }
}
