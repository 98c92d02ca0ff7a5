package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * All servers of a cluster are lost, and one command brings it back from the bucket that is its second destination,
 * without a registry.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TotalLossTest {
    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final String BUCKET =
            "s3://lab/covey --endpoint http://10.77.0.2:9000 --access-key id --secret-key-file /root/pass --passphrase-file /root/pass";
    private static final String RESTORE = "backup restore --lost-pool nas " + BUCKET;
    private static final String VM_CONTENT = "cat /data/note; md5sum </data/random";
    private static final String FILES = """
            echo 'correct horse battery' >/root/pass; mkdir -p /root/shop; cd /root/shop; cat >compose.yaml <<'END'
            services:
              db:
                image: localhost:5000/postgres
                restart: always
                healthcheck: {test: psql -h db -U postgres -c ''}
                x-covey: {login: registry, rollout: {minReady: 1}}
              web:
                image: localhost:5000/web:1
                command: [httpd, -f, -p, "80", -h, /www]
                stop_signal: SIGKILL
                restart: always
                x-covey: {login: registry, rollout: {minReady: 1}}
            END
            """;

    /** Hides programs, and stands in for apt, which brings back those whose packages it is asked for. */
    private static final String UNINSTALL = """
            mkdir -p /root/packages /usr/local/bin; mv /usr/bin/restic /usr/bin/genisoimage /root/packages
            cat >/usr/local/bin/apt-get <<'END'
            #!/bin/sh
            for word; do [ ! -f "/root/packages/$word" ] || mv "/root/packages/$word" /usr/bin; done
            END
            chmod +x /usr/local/bin/apt-get
            """;

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER =
            new ClassCluster<GuestLab>(machines -> new GuestLab(machines, true)).skipAfterFailure();

    private static final List<LabHost> workers = new ArrayList<>();
    private static String link = "";
    private static String machineContent = "";

    private final GuestLab lab = CLUSTER.get();

    @Test
    @Order(1)
    void oneScheduleSavesEverything() {
        lab.host("cloud")
                .start(
                        "s3",
                        TestMachines.program("gofakes3", "COVEY_S3_SERVER")
                                + " -host=:9000 -backend=memory -initialbucket=lab");
        createProject();
        lab.master.run("mkdir /root/nas");
        lab.covey("pool create nas --driver shared --source /root/nas");
        lab.covey("route create berlin");
        lab.covey("user create anna --route berlin");
        link = lab.machines.value(lab.master, "user link anna");
        lab.covey("volume create data --size 300M");
        lab.covey("volume create spare --size 300M --pool nas");
        lab.covey("instance create box --image web --memory 64M --shutdown-timeout 1s --volume data:/data -- sleep 1d");
        lab.covey(
                "instance create once --image web --memory 64M --shutdown-timeout 1s --volume spare:/spare -- sleep 1d");
        lab.awaitExec("once", "echo detached >/spare/note");
        lab.covey("instance delete once");
        workers.addAll(lab.workers("two"));
        lab.covey("node update two --zone far");
        lab.covey("instance create vm %s --zone far --port 8080:80".formatted(GuestLab.TINY));
        lab.covey("instance create notes --image web --memory 64M --node two -- sleep 1d");
        lab.awaitExec("notes", "echo mine >/note");
        lab.awaitBoot("vm");
        lab.exec("vm", "echo kept >/data/note");
        assertThat(lab.covey("status")).contains("no recent backup outside its own server");

        lab.master.run(UNINSTALL + "mv /root/packages/genisoimage /usr/bin");
        lab.covey("backup schedule --to /root/backups --exclude tiny --also-to " + BUCKET);
        VpnTestCluster.until(
                "the first backup has ended",
                BOUND,
                () -> lab.api("backups").has("nextAt")
                        && !lab.api("backups").path("items").isEmpty());
        assertThat(lab.api("backups").path("error").asString()).isEmpty();
        sql("INSERT INTO t VALUES (0)");
        lab.exec("box", "echo own >/own; echo volume >/data/note");
        lab.exec("vm", "head -c 1000000 /dev/urandom >/data/random");
        machineContent = lab.exec("vm", VM_CONTENT);

        assertThat(succeeds("covey backup save")).contains("3 instances, 1 project and 1 volume");
        assertThat(succeeds("covey backup list"))
                .contains("shop", "box", "vm", "notes", "spare")
                .doesNotContain("shop-db");
        assertThat(workers.getFirst().run("ls /var/lib/covey/guests/archives"))
                .as("it never ran restic")
                .doesNotContain("cache");
        lab.covey("backup schedule --at 03:30");
        assertThat(lab.api("backups").path("everyHours").asInt()).isEqualTo(24);
        lab.covey("backup schedule --at= --every 1h");
    }

    @Test
    @Order(2)
    void aProjectIsRestoredInPlaceAndAsAStoppedCopy() {
        sql("DROP TABLE t; CREATE TABLE t AS SELECT 1");
        succeeds("sed -i 's/www/bin/' compose.yaml; covey project deploy");

        assertThat(succeeds("covey project restore shop --in-place")).contains("covey trash restore project/shop");
        assertThat(sql("SELECT count(*) FROM t")).isEqualTo("1001");
        assertThat(lab.awaitExec(member("web"), "cat /proc/1/cmdline")).contains("/www");

        succeeds("covey trash restore project/shop");
        assertThat(sql("SELECT count(*) FROM t")).isEqualTo("1");
        assertThat(lab.awaitExec(member("web"), "cat /proc/1/cmdline")).contains("/bin");

        succeeds("covey volume restore shop-db-db --in-place");
        assertThat(sql("SELECT count(*) FROM t")).isEqualTo("1001");

        succeeds("covey project restore stage --from shop --stopped");
        assertThat(lab.covey("instance list")).doesNotContain("stage");
        assertThat(lab.api("projects/stage").path("state").asString()).isEqualTo("Stopped");
        String backup = succeeds("covey project start stage && covey project backup stage --repository cluster-2")
                .replaceAll("(?s).*backup ([0-9a-f]{12})\\b.*", "$1");
        assertThat(succeeds("covey project backups stage"))
                .as("the other repository is searched")
                .contains(backup);
        assertThat(succeeds("covey project show stage")).doesNotContain("Last backup: never");
        assertThat(succeeds("covey backup instance delete %s --yes && covey project show stage".formatted(backup)))
                .contains("Last backup: never");
        succeeds("covey project delete stage --volumes && covey trash empty --forever");
        assertThat(succeeds("covey backup save")).contains("3 instances, 1 project and 1 volume");
        assertThat(succeeds("covey backup instance verify"))
                .contains("'cluster', and compared 3 volumes", "'cluster-2', and compared 3 volumes");
    }

    @Test
    @Order(3)
    void oneCommandRestoresWhatFitsOnAnEmptyMachine() {
        workers.getFirst().powerOff();
        lab.master.powerOff();
        lab.boot(lab.master);
        lab.master.run(
                BOUND, "podman rm -af; podman rmi -af; rm -rf /var/lib/covey /root/registry /root/backups /root/nas");
        lab.master.run(UNINSTALL);
        assertThat(succeeds("covey " + RESTORE + " --plan"))
                .contains("lacks genisoimage, restic")
                .contains("come from s3://lab/covey/data-", "'two' had 2 instances and 1 volume. It does not answer");

        TestMachines.ready(lab.master, lab.machines.startOptimized(lab.master, "restored", RESTORE));

        assertThat(lab.master.run("ls /root/packages")).isEmpty();
        assertThat(lab.machines.value(lab.master, "user link anna")).isEqualTo(link);
        VpnTestCluster.until(
                "only the machine is missing",
                BOUND,
                () -> lab.api("operations").toString().contains("Instance 'vm' is not restored")
                        && lab.workerOf("notes").equals("master"));
        assertThat(lab.awaitExec("box", "cat /own /data/note")).isEqualTo("own\nvolume");
        assertThat(lab.awaitExec("notes", "cat /note")).isEqualTo("mine");
        assertThat(sql("SELECT count(*) FROM t")).isEqualTo("1001");
        lab.awaitExec(member("web"), "pidof httpd");
        VpnTestCluster.until(
                "the detached volume is back",
                () -> lab.api("volumes/spare").at("/status/state").asString().equals("Ready"));
        lab.covey("instance create again --image web --memory 64M --volume spare:/spare -- sleep 1d");
        assertThat(lab.awaitExec("again", "cat /spare/note")).isEqualTo("detached");
        assertThat(lab.api("operations").toString()).contains("There is no backup of image 'tiny'");
    }

    @Test
    @Order(4)
    void theRestGoesOnWhenAServerJoins() {
        workers.addAll(lab.workers("three"));
        lab.covey("node update three --zone far");

        VpnTestCluster.until(
                "the machine is back", BOUND, () -> lab.workerOf("vm").equals("three"));
        lab.awaitBoot("vm");
        assertThat(lab.exec("vm", VM_CONTENT)).isEqualTo(machineContent);
        assertThat(TestMachines.trash(lab.master)).anyMatch(name -> name.startsWith("vm-root-before-restore-"));
        lab.covey("volume restore spare --as earlier");
        assertThat(succeeds("covey backup save")).contains("4 instances, 1 project and 1 volume");
    }

    @Test
    @Order(5)
    void aLostWorkerThatReturnsStopsItsGuestsAndKeepsTheirData() {
        LabHost two = workers.getFirst();
        lab.powerOn(two);

        VpnTestCluster.until(
                "its guests have stopped",
                Duration.ofSeconds(90),
                () -> GuestLab.qemuCount(two) == 0 && two.run("podman ps -q").isBlank());
        String kept = lab.restoreFromTrash("vm-root-before-restore-");
        VpnTestCluster.until(
                "its disk is a volume",
                () -> lab.api("volumes/" + kept).at("/status/state").asString().equals("Ready"));
        assertThat(two.run("podman ps -aq").lines()).hasSize(1);
        assertThat(lab.workerOf("vm")).isEqualTo("three");
        assertThat(lab.exec("notes", "cat /note")).isEqualTo("mine");
    }

    private void createProject() {
        Assumptions.assumeTrue(Files.exists(Path.of(ProjectTest.BIN)), "needs Debian 12's postgresql-15");
        PodmanSetup.registry(lab.master, "/root/web.tar", "its-secret");
        TwoTierImages.postgresWithTools(lab.master, "/root/postgres");
        lab.master.run(BOUND, ProjectTest.IMAGES);
        lab.master.run(FILES);
        lab.covey("node update master --label image-pulls=always");
        lab.covey("secret create registry --user ci --from-file - <<<its-secret");
        succeeds("covey project deploy");
        sql("CREATE TABLE t AS SELECT generate_series(1, 1000)");
    }

    private String member(String service) {
        return lab.covey("instance list").replaceAll("(?s).*\\b(shop-%s-[0-9]+) .*".formatted(service), "$1");
    }

    private String sql(String statement) {
        return lab.awaitExec(member("db"), "psql -h /tmp -U postgres -Atqc '%s'".formatted(statement));
    }

    private String succeeds(String commands) {
        String output = ProjectTest.shell(lab.machines, lab.master, commands);
        assertThat(output).as(commands).endsWith("exit 0\n");
        return output;
    }
}
