package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Repositories on another worker and in a bucket, and their upkeep. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestRepositoriesTest {
    private static final String PASS = " --passphrase-file /root/pass";

    private static List<LabHost> workers = List.of();
    private static String content = "";

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = new GuestLab(machines, true);
        workers = lab.workers("other");
        GuestBackupTest.createGuests(lab, "--node master");
        content = lab.exec("vm", GuestBackupTest.VM_CONTENT);
        return lab;
    });

    @Test
    @Order(1)
    void backupsAreKeptOnAnotherNode() {
        GuestLab lab = CLUSTER.get();
        assertThat(lab.refused("backup repository add far --to /root/backups" + PASS))
                .contains("--on");
        assertThat(lab.refused("backup repository add far --to /usr --on other" + PASS))
                .contains("other files");
        assertThat(lab.refused("backup repository add far --to /root/local --shared" + PASS))
                .contains("Every worker must mount /root/local");
        lab.covey("backup repository add far --to /root/backups --on other" + PASS);
        lab.covey("backup repository schedule far --every 1h --verify-every 7d --keep-last 1"
                + " --keep-daily 0 --keep-weekly 0 --keep-monthly 0 --yes");
        VpnTestCluster.until(
                "the first scheduled backup and check have ended",
                () -> Stream.of("(instance-backup) has ended", "(backup-verify) has ended")
                        .allMatch(lab.api("events").toString()::contains));
        assertThat(lab.api("backup-repositories").at("/items/0/error").asString())
                .isEmpty();
        lab.exec("box", "echo newer >/data/note");
        lab.covey("backup instance save box");
        assertThat(lab.api("backup-repositories/far/backups")
                        .path("items")
                        .valueStream()
                        .map(item -> item.path("instanceName").asString()))
                .containsExactly("box", "vm");
        lab.exec("box", "echo older >/data/note");
        lab.covey("backup instance delete %s --yes"
                .formatted(lab.api("backup-repositories/far/backups")
                        .at("/items/0/id")
                        .asString()));
        lab.covey("backup instance save box"); // its worker refers to the deleted backup at first
        lab.exec("box", "echo newer >/data/note");
        lab.covey("backup instance save box");
        lab.covey("backup instance restore box box2 --on master --stopped");
        lab.covey("instance start box2");
        assertThat(lab.awaitExec("box2", GuestBackupTest.BOX_CONTENT)).isEqualTo("own\nnewer\nsesame");
    }

    @Test
    @Order(2)
    void singleFilesAreReadFromABackup() {
        GuestLab lab = CLUSTER.get();
        assertThat(lab.covey("backup instance file box /own")).contains("own");
        assertThat(lab.covey("backup instance file box /data/")).contains("note");
        assertThat(lab.refused("backup instance file vm /nothing")).contains("has no /nothing");
        lab.covey("backup instance file vm /random --to /root/random");
        assertThat(lab.master.run("md5sum </root/random").strip()).isEqualTo(lab.exec("vm", "md5sum </data/random"));
    }

    @Test
    @Order(3)
    void verifyingFindsDamage() {
        GuestLab lab = CLUSTER.get();
        LabHost other = workers.getFirst();
        assertThat(lab.covey("backup instance verify")).contains("no damage");
        other.run("for pack in /root/backups/data/*/*; do echo damage | dd of=$pack bs=1 seek=50"
                + " conv=notrunc; done");
        assertThat(lab.refused("backup instance verify")).contains("did not pass the check");
        assertThat(lab.covey("backup repository list")).contains("did not pass the check");
        VpnTestCluster.until("the status warns", () -> lab.covey("status").contains("failed its last check"));
        assertThat(lab.refused("backup instance save vm")).contains("may reuse damaged data");
        lab.refused("backup instance restore vm bad");
        assertThat(lab.covey("volume list")).doesNotContain("bad");

        other.run("mv /root/backups /root/away");
        lab.covey("backup repository remove far --yes");
        lab.covey("backup repository add gone --to /root/backups --on other" + PASS);
        other.run("rm -r /root/backups");
        lab.covey("backup repository schedule gone --every 1d");
        VpnTestCluster.until(
                "a warning says that the scheduled backup failed",
                () -> lab.api("events")
                        .path("items")
                        .valueStream()
                        .map(JsonNode::toString)
                        .anyMatch(event -> event.contains("(instance-backup) has ended:" + " Failed")
                                && event.contains("warning")));
        lab.covey("backup repository remove gone --yes");
    }

    @Test
    @Order(4)
    void aRepositoryInABucketIsReopenedAndRestoredFrom() {
        GuestLab lab = CLUSTER.get();
        LabHost other = workers.getFirst();
        other.start(
                "s3",
                TestMachines.program("gofakes3", "COVEY_S3_SERVER")
                        + " -host=:9000 -backend=memory -initialbucket=lab");
        lab.master.run("curl -s --retry 20 --retry-connrefused http://10.77.0.2:9000/");
        String add = "backup repository add cloud --to s3://lab/covey --shared --endpoint"
                + " http://10.77.0.2:9000 --access-key id --secret-key-file"
                + " /root/pass";
        lab.covey(add + PASS);
        lab.covey("backup instance save vm");
        lab.covey("instance delete vm --yes");

        // A cluster that has removed a repository knows as little of it as a new one.
        lab.covey("backup repository remove cloud --yes");
        lab.master.run("echo 'wrong horse' >/root/wrong");
        assertThat(lab.refused(add + " --passphrase-file /root/wrong")).contains("passphrase is wrong");
        lab.covey(add + PASS);
        lab.covey("backup instance restore vm again --on other");
        GuestCloneTest.assertContent(lab, "again", content);
        String id =
                lab.api("backup-repositories/cloud/backups").at("/items/0/id").asString();
        lab.covey("backup instance delete %s --yes".formatted(id));
        assertThat(lab.covey("backup instance list")).contains("no backups");
    }
}
