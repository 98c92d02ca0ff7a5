package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Work on workers goes on while the active master changes or pauses, and is done once. */
@Tag("acceptance")
@Tag("long")
final class GuestOperationsTest {
    private static final String CHECKSUM = "busybox md5sum /data/big /big";

    @Test
    void operationsSurviveAChangeOfTheActiveMaster() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, false);
            List<LabHost> workers = lab.workers("one", "two");
            lab.covey("master add one");
            lab.covey("master add two");
            VpnTestCluster.until(
                    "three vote", () -> lab.api("masters").at("/quorum/reached").asInt() == 3);
            lab.covey("volume create data --size 300M --on one");
            lab.covey("instance create app --image web --memory 128M --volume data:/data --"
                    + " /bin/sh -c 'trap exit TERM; while :; do sleep 1; done'");
            lab.exec("app", "busybox head -c 100m /dev/urandom | busybox tee /big >/data/big");
            String checksum = lab.exec("app", CHECKSUM);

            String migration = lab.start("instance migrate app two --max-rate 20M");
            VpnTestCluster.until(
                    "the copy has begun",
                    () -> !GuestLab.disks(workers.getLast()).isEmpty());
            List<String> copies = GuestLab.disks(workers.getLast());
            lab.covey("master transfer one");
            assertResumed(lab, migration);
            assertThat(GuestLab.disks(workers.getLast())).isEqualTo(copies);

            lab.covey("master transfer master");
            String clone = lab.start("instance clone app twin --on one");
            VpnTestCluster.until(
                    "the copy has begun", () -> lab.covey("volume list").contains("twin-data"));
            GuestLab.pause(lab.master);
            assertResumed(lab, clone);
            assertThat(lab.awaitExec("twin", CHECKSUM)).isEqualTo(checksum);

            lab.covey("master transfer master");
            String snapshot = lab.start("instance snapshot app golden");
            lab.covey("master transfer one");
            assertResumed(lab, snapshot);
            assertThat(lab.covey("image list")).contains("golden");

            lab.master.run("echo 'a long enough passphrase' >/root/pass; chmod 600 /root/pass");
            lab.covey("backup repository add far --to /root/backups --on one" + " --passphrase-file /root/pass");
            String backup = lab.start("backup instance save app");
            VpnTestCluster.until(
                    "the backup has begun",
                    () -> !workers.getFirst()
                            .run("pgrep -f '[r]estic backup' || :")
                            .isBlank());
            lab.covey("master transfer master");
            assertResumed(lab, backup);
            assertThat(lab.covey("backup instance list").lines().filter(line -> line.contains("app")))
                    .hasSize(1);
        });
    }

    private static void assertResumed(GuestLab lab, String operation) {
        JsonNode status = lab.awaitEnd(operation);
        System.out.println(status.path("log"));
        assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("Succeeded");
        assertThat(status.path("log").toString()).contains("taken over by");
    }
}
