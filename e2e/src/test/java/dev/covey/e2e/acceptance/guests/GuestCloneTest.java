package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clones, exports, imports and images of guests, within a worker and between two. */
@Tag("acceptance")
@Tag("long")
final class GuestCloneTest {
    private static final String SERIAL_NUMBERS = "strings /sys/block/sd*/device/vpd_pg83 | sort";

    @Test
    void guestsAreClonedExportedAndImportedAndAFailureLeavesNothing() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, true);
            LabHost other = lab.workers("other").getFirst();
            lab.covey("network create back");
            GuestBackupTest.createGuests(lab, "--node master --network back");
            String content = lab.exec("vm", GuestBackupTest.VM_CONTENT);

            assertThat(lab.refused("instance clone vm box")).contains("already an instance");
            lab.covey("volume create extra --size 4M");
            lab.covey("volume attach extra vm");
            lab.awaitExec("vm", SERIAL_NUMBERS + " | grep extra");
            assertThat(lab.covey("instance clone vm twin")).contains("port 8080 is taken");
            assertThat(lab.api("instances/twin").path("address"))
                    .isNotEqualTo(lab.api("instances/vm").path("address"));
            lab.covey("instance update twin --port 8081:80");
            lab.covey("instance start twin");
            lab.covey("instance clone box box2 --on other");
            assertThat(lab.awaitExec("box2", GuestBackupTest.BOX_CONTENT)).isEqualTo("own\nvolume\nsesame");
            assertThat(lab.workerOf("box2")).isEqualTo("other");
            assertThat(lab.awaitExec("twin", SERIAL_NUMBERS))
                    .as("what its fstab may name")
                    .isEqualTo(lab.exec("vm", SERIAL_NUMBERS));
            assertContent(lab, "twin", content);
            lab.covey("volume delete twin-extra --yes");
            lab.covey("volume detach extra");

            lab.covey("instance export vm /root/vm.tar.gz");
            assertThat(lab.master.run("tar -tzf /root/vm.tar.gz; stat -c %a /root/vm.tar.gz"))
                    .isEqualToIgnoringWhitespace("manifest.json disk-0.raw 600");
            List<String> disks = GuestLab.disks(other);
            lab.master.run("head -c -4 /root/vm.tar.gz >/root/short.tar.gz");
            assertThat(lab.refused("instance import bad /root/short.tar.gz --on other"))
                    .contains("damaged or incomplete");
            assertThat(lab.refused("instance import bad /root/pass")).contains("damaged or incomplete");
            assertThat(lab.covey("volume list") + lab.covey("instance list")).doesNotContain("bad");
            VpnTestCluster.until("the disk is gone", () -> GuestLab.disks(other).equals(disks));
            lab.covey("instance import moved /root/vm.tar.gz --on other");
            assertContent(lab, "moved", content);

            lab.covey("instance snapshot vm golden");
            assertThat(lab.api("images/golden").path("layout").asString()).isEqualToIgnoringCase("qcow2");
            lab.covey("instance create child --image golden --memory 128M --disk 64M");
            assertContent(lab, "child", content);
            keepsUefiVariables(lab, other);
        });
    }

    /** They name the boot loader, so an installed system does not boot without them. */
    private static void keepsUefiVariables(GuestLab lab, LabHost other) {
        String mount = "modprobe efivarfs; cd /sys/firmware/efi; mount -t efivarfs none efivars; ";
        String variable = "efivars/Mark-12345678-1234-1234-1234-123456789abc";
        lab.covey("instance create efi --image tiny --memory 192M --disk 64M --firmware uefi --class"
                + " singleton --prefer other");
        lab.awaitBoot("efi");
        // The first four bytes are attributes: not volatile, and visible at boot and at run time.
        lab.exec("efi", mount + "printf '\\007\\0\\0\\0kept' >/tmp/mark && cp /tmp/mark " + variable);
        VpnTestCluster.until(
                "the volume has the variable",
                () -> !other.run("grep -al kept /var/lib/covey/guests/volumes/records/*/uefi" + " || :")
                        .isBlank());
        lab.covey("instance clone efi copy --on other --stopped");
        lab.covey("instance migrate copy master");
        lab.covey("instance start copy");
        assertThat(lab.awaitExec("copy", mount + "cat " + variable)).endsWith("kept");
        lab.covey("instance delete copy --yes");

        lab.covey("volume update efi-root --replicate-to master --every 1h");
        VpnTestCluster.until(
                "the replica has data",
                () -> lab.api("volumes/efi-root").at("/replication/dataFrom").isString());
        other.powerOff();
        VpnTestCluster.until("it has failed over", () -> lab.workerOf("efi").equals("master"));
        assertThat(lab.awaitExec("efi", mount + "cat " + variable)).endsWith("kept");
    }

    static void assertContent(GuestLab lab, String vm, String content) {
        lab.awaitBoot(vm);
        assertThat(lab.exec(vm, GuestBackupTest.VM_CONTENT)).isEqualTo(content);
        lab.covey("instance delete %s --yes".formatted(vm));
    }
}
