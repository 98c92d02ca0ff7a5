package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Deletes running clusters, checks what is left on their machines, and restores one. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ClusterDeletionOnHostsTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String PASSPHRASE = " --passphrase-file /root/passphrase";

    record Hosts(TestMachines machines, LabHost console, LabHost master, LabHost worker, RunningProcess first) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER =
            new ClassCluster<Hosts>(ClusterDeletionOnHostsTest::start).skipAfterFailure();

    /** Has a lab of its own, which closes before the cluster of the other tests starts. */
    @Test
    @Order(1)
    void standbysStopAndASharedWitnessStaysForItsOtherCluster() {
        TestMachines.play(machines -> {
            LabHost one = machines.host("one", 1);
            LabHost two = machines.host("two", 2);
            LabHost witness = machines.host("witness", 3);
            LabHost other = machines.host("other", 4);
            two.startSystemd();
            machines.covey(one, "create lab --service");
            machines.covey(other, "create lab --service");
            join(machines, one, two, "master");
            join(machines, one, witness, "witness");
            join(machines, other, witness, "witness");
            scheduleBackups(machines, one);
            machines.covey(two, confirmation(machines, two, one));
            assertRetired(machines, one);
            assertRetired(machines, two);
            assertThat(two.tried(BOUND, "systemctl is-enabled covey")).contains("disabled");

            scheduleBackups(machines, other);
            assertThat(machines.covey(other, confirmation(machines, other, other)))
                    .doesNotContain("does not respond");
            assertRetired(machines, witness);
            one.run("mv /root/backups /var/lib/covey");
            assertThat(machines.tried(one, "uninstall --yes")).contains("includes the backup");
            one.run("mv /var/lib/covey/backups /root");
            machines.covey(one, "uninstall --yes");
            assertThat(one.path("/var/lib/covey")).doesNotExist();
        });
    }

    @Test
    @Order(2)
    void aDeletionNeedsABackupOutsideTheCluster() {
        TestMachines machines = CLUSTER.get().machines();
        LabHost master = CLUSTER.get().master();
        assertThat(machines.tried(master, "cluster delete lab --yes")).contains("covey backup schedule");
        scheduleBackups(machines, master);
        assertThat(machines.tried(master, "backup save --to /root/files")).contains("disappear when Covey stops");
    }

    @Test
    @Order(3)
    void aPlanListsWhatTheNamedClusterWouldLose() {
        TestMachines machines = CLUSTER.get().machines();
        LabHost console = CLUSTER.get().console();
        LabHost master = CLUSTER.get().master();
        assertThat(machines.covey(console, "cluster delete office --plan --cluster lab"))
                .contains("console")
                .doesNotContain("anna");
        assertThat(machines.covey(master, "cluster delete lab --plan"))
                .contains("worker", "door", "anna", "counter", "firewall");
    }

    @Test
    @Order(4)
    void aLinkedClusterIsDeletedFromAllItsMachines() {
        TestMachines machines = CLUSTER.get().machines();
        LabHost console = CLUSTER.get().console();
        LabHost master = CLUSTER.get().master();
        LabHost worker = CLUSTER.get().worker();
        assertThat(machines.tried(master, "cluster delete lab")).contains("--yes");
        assertThat(machines.covey(console, confirmation(machines, console, master) + " --cluster lab"))
                .contains("covey backup restore /root/backups/")
                .doesNotContain("does not respond");
        // The master runs on for some seconds, but the backup would miss this write.
        assertThat(master.tried(BOUND, "touch /root/files/late")).containsAnyOf("Read-only", "not connected");
        master.run("umount /root/files");
        assertThat(CLUSTER.get().first().await(BOUND)).isZero();
        assertRetired(machines, master);
        assertRetired(machines, worker);
    }

    @Test
    @Order(5)
    void aDeletedClusterIsRestoredWithItsWorkerAndDisks() {
        TestMachines machines = CLUSTER.get().machines();
        LabHost console = CLUSTER.get().console();
        LabHost master = CLUSTER.get().master();
        LabHost worker = CLUSTER.get().worker();
        JsonNode card = TestMachines.answer(console, "/v1/clusters").at("/items/1");
        assertThat(card.at("/status/state").asString()).isEqualTo("Archived");
        machines.covey(
                master, card.at("/deletion/restoreCommand").asString().substring("covey ".length()) + PASSPHRASE);
        join(machines, master, worker, "worker");
        awaitWorkloads(worker, 2);
        assertThat(machines.covey(master, "user list")).contains("anna");
        link(machines, console, master);
        assertThat(machines.covey(console, "nodes --cluster lab")).contains("worker");
        machines.covey(console, "cluster unlink lab --forget --yes");
    }

    private static Hosts start(TestMachines machines) {
        TestMachines.needPodman();
        Assumptions.assumeTrue(Files.exists(Path.of("/dev/fuse")), "needs /dev/fuse");
        LabHost console = machines.host("console", 1);
        LabHost master = machines.host("master", 2);
        LabHost worker = machines.host("worker", 3);
        TestMachines.ready(console, machines.start(console, "node", "create office --no-worker"));
        RunningProcess first = TestMachines.ready(master, machines.start(master, "node", "create lab --no-worker"));
        PodmanSetup.prepare(worker);
        join(machines, master, worker, "worker");
        startWorkloads(machines, master, worker);
        link(machines, console, master);
        master.run("mkdir /root/files");
        machines.start(master, "mount", "config mount /root/files");
        until("files are mounted", () -> Files.exists(master.path("/root/files/shared")));
        return new Hosts(machines, console, master, worker, first);
    }

    private static void join(TestMachines machines, LabHost master, LabHost host, String role) {
        machines.covey(
                host,
                "join --service --node-name %s %s"
                        .formatted(host.name(), machines.value(master, "join-info --role " + role)));
    }

    /** Adds an inbound, a file, a firewall, and an instance that counts its starts on its disk. */
    private static void startWorkloads(TestMachines machines, LabHost master, LabHost worker) {
        RunningProcess site = machines.startSite(master, 443);
        machines.covey(master, "route create berlin");
        machines.covey(
                master, "inbound create door --port 443 --node worker --route berlin --masquerade " + master.address());
        site.close();
        machines.covey(master, "user create anna");
        master.run("printf '[OPTIONS]\\nenable: 1\\n' >/root/cluster.fw");
        machines.covey(master, "config put shared /root/cluster.fw");
        machines.covey(master, "firewall apply /root/cluster.fw");
        machines.covey(master, "firewall confirm --force");
        PodmanSetup.image(master, "/root/web.tar");
        machines.covey(master, "image import web /root/web.tar");
        machines.covey(master, "flavor create small --cpu 0.5 --memory 64MiB");
        machines.covey(
                master,
                "instance create counter --image web --flavor small --port 8080:80 --no-wait --"
                        + " /bin/sh -c 'trap exit TERM; echo start >>/www/starts; httpd -f -h /www &"
                        + " wait'");
        awaitWorkloads(worker, 1);
    }

    private static void awaitWorkloads(LabHost worker, int starts) {
        until(
                "the instance serves",
                () -> worker.tried(BOUND, "curl -sm 2 http://%s:8080/starts".formatted(worker.address()))
                                .lines()
                                .filter("start"::equals)
                                .count()
                        == starts);
        until("the firewall is loaded", () -> FirewallLab.hasTable(worker));
        until("files are mounted", () -> Files.exists(worker.path("/etc/covey/cluster/shared")));
        until("the inbound is open", () -> worker.run("ss -Hltn").contains(":443 "));
    }

    private static void link(TestMachines machines, LabHost console, LabHost master) {
        if (!Files.exists(console.path("/root/token"))) {
            console.run("umask 77; echo %s >/root/token"
                    .formatted(machines.value(master, "token create office --role admin")));
        }
        String digest = TestMachines.answer(master, "/v1/clusters/self")
                .path("caDigest")
                .asString();
        console.run(
                BOUND,
                machines.command("cluster link https://%s:8443 --ca-digest %s --token-file /root/token"
                        .formatted(master.address(), digest)));
    }

    private static void scheduleBackups(TestMachines machines, LabHost master) {
        master.run("umask 77; echo 'an iron, often' >/root/passphrase");
        master.run(BOUND, machines.command("backup schedule --to /root/backups --every 0h" + PASSPHRASE));
    }

    /** Requests the deletion and returns the command that confirms it. */
    private static String confirmation(TestMachines machines, LabHost from, LabHost active) {
        until(
                "all nodes are ready",
                () -> !machines.covey(from, "cluster delete lab --plan").contains("Refused"));
        String id = Json.readTree(Json.utf8(machines.value(from, "cluster delete lab --yes -o json")))
                .path("id")
                .asString();
        return "operation confirm %s %s".formatted(id, machines.value(active, "operation show --code " + id));
    }

    private static void assertRetired(TestMachines machines, LabHost host) {
        Awaitility.await().atMost(BOUND).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertThat(host.run("ls /var/lib/covey/pki").strip()).isEqualTo("node.key");
            assertThat(host.run("cd /var/lib/covey; ls . archive").lines()).doesNotContain("agent", "core");
            assertThat(host.run("ss -Hltn")).isBlank();
            assertThat(FirewallLab.hasTable(host)).isFalse();
            assertThat(host.path("/etc/covey/cluster")).doesNotExist();
            assertThat(host.run("ps -eo args")).doesNotContain("supervise.sh", "covey.jar", "etcd", "xray", "httpd");
        });
        assertThat(machines.tried(host, "status")).contains("cluster was deleted");
    }
}
