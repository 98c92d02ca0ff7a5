package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Backups of a virtual machine and a container on one worker. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestBackupTest {
    static final String VM_CONTENT = "cat /data/note; md5sum </data/random";
    static final String BOX_CONTENT = "cat /own /data/note; echo $WORD";

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<GuestLab>(GuestLab::underSystemd).skipAfterFailure();

    @Test
    @Order(1)
    void deletedGuestsAreRestoredWithTheSameContent() {
        GuestLab lab = CLUSTER.get();
        createGuests(lab, "");

        assertThat(lab.refused("backup instance save")).contains("no repository");
        lab.covey("backup repository add local --to /root/backups --passphrase-file" + " /root/pass");
        lab.exec("box", "echo old >/own; echo old >/data/note; head -c 48000000 /dev/urandom >/data/random");
        // Unwritten data would be saved as changes, whose layout shares no chunks with a later full backup.
        lab.exec("box", "busybox sync /data/random");
        lab.exec("vm", "sync");
        lab.covey("backup instance save");
        lab.exec("box", "echo own >/own; echo volume >/data/note");
        lab.exec("vm", "head -c 100000 /dev/urandom >>/data/random");
        String content = lab.exec("vm", VM_CONTENT);
        assertThat(lab.covey("backup instance save")).contains("Backed up 2 instances");
        assertThat(lab.master.run("restic -r /root/backups -p /root/pass ls --tag name=vm latest"))
                .contains("disk-0.000001.changes");
        assertThat(lab.api("instances/box").at("/guest/protection").has("lastBackupAt"))
                .isTrue();
        lab.covey("backup repository schedule local --instance vm");
        lab.covey("instance delete vm");
        assertThat(lab.refused("backup instance save")).contains("There is no instance 'vm'");
        lab.covey("instance delete box");
        lab.covey("volume delete data");
        assertThat(TestMachines.trash(lab.master)).containsExactlyInAnyOrder("vm", "box", "data");

        lab.covey("backup instance restore vm vm");
        lab.covey("backup instance restore box box");
        assertThat(lab.covey("backup instance file vm /note")).isEqualToIgnoringWhitespace("kept");
        assertThat(lab.covey("backup instance file box /data/note")).isEqualToIgnoringWhitespace("volume");
        assertThat(lab.awaitExec("box", BOX_CONTENT)).isEqualTo("own\nvolume\nsesame");
        lab.awaitBoot("vm");
        assertThat(lab.exec("vm", VM_CONTENT)).isEqualTo(content);
        assertThat(lab.api("volumes/data").path("instanceName").asString()).isEqualTo("box");
    }

    @Test
    @Order(2)
    void theNextBackupOfARestoredGuestIsIncremental() {
        GuestLab lab = CLUSTER.get();
        assertThat(lab.covey("backup instance save"))
                .as("the schedule has taken the restored instance")
                .contains("Saved 'vm'");
        // restic's chunks are up to 8 MiB long, so it takes several of them to be sure that some are reused.
        assertThat(lab.covey("backup instance save box"))
                .as("48 MB of random data were saved before")
                .containsPattern("with 1?[0-9]{1,4} KiB of new data");
    }

    @Test
    @Order(3)
    void aRestoreInPlaceReplacesTheDataAndCanBeUndone() {
        GuestLab lab = CLUSTER.get();
        String content = lab.exec("vm", VM_CONTENT);
        lab.exec("vm", "echo later >/data/note; sync");
        lab.exec("box", "echo later >/own; echo later >/data/note");

        lab.covey("backup instance restore box --in-place");
        lab.covey("backup instance restore vm --in-place");

        assertThat(lab.awaitExec("box", BOX_CONTENT)).isEqualTo("own\nvolume\nsesame");
        lab.covey("trash restore instance/box");
        assertThat(lab.exec("box", BOX_CONTENT)).isEqualTo("later\nlater\nsesame");
        lab.awaitBoot("vm");
        assertThat(lab.exec("vm", VM_CONTENT)).isEqualTo(content);
    }

    @Test
    @Order(4)
    void aScheduleFollowsARenamedInstance() {
        GuestLab lab = CLUSTER.get();
        lab.covey("backup repository schedule local --instance box");
        lab.covey("instance rename box crate");
        assertThat(lab.api("backup-repositories")
                        .at("/items/0/schedule/instances/0")
                        .asString())
                .isEqualTo("crate");
    }

    @Test
    @Order(5)
    void noOutputOrOperationContainsASecret() {
        GuestLab lab = CLUSTER.get();
        assertThat(lab.machines.outputs() + lab.api("operations") + lab.api("trash"))
                .doesNotContain("sesame", "correct horse");
    }

    /** Creates "vm" and "box" with content that was never synced, and the file with a passphrase. */
    static void createGuests(GuestLab lab, String options) {
        lab.master.run("echo 'correct horse' >/root/pass");
        lab.covey("instance create vm %s --port 8080:80 %s".formatted(GuestLab.TINY, options));
        lab.covey("volume create data --size 300M");
        lab.covey("instance create box --image web --memory 64M --env WORD=sesame"
                + " --volume data:/data %s -- httpd -f -h /bin".formatted(options));
        lab.awaitExec("box", "echo own >/own; echo volume >/data/note");
        lab.awaitBoot("vm");
        lab.exec("vm", "echo kept >/data/note; head -c 8000000 /dev/urandom >/data/random");
    }
}
