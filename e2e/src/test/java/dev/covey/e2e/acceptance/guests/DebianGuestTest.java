package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.TestImages;
import dev.covey.node.fixtures.ShellRunner;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real Debian with cloud-init, created with the command that the documentation shows. */
@Tag("acceptance")
@Tag("long")
final class DebianGuestTest {

    /** Under emulation on a busy machine, the first boot takes minutes. */
    private static final Duration BOOT = Duration.ofMinutes(15);

    private static final Duration COMMAND = Duration.ofMinutes(5);
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    @Test
    void debianIsConfiguredByCloudInitMovesAndShutsDown() {
        String image = TestImages.path("debian.qcow2");
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, true);
            LabHost other = lab.workers("other").getFirst();
            importFromUrl(lab, image);
            boots(lab);
            moves(lab, other);
            shutsDown(lab, other);
        });
    }

    private static void importFromUrl(GuestLab lab, String image) {
        lab.master.start(
                "images",
                "busybox httpd -f -p 127.0.0.1:8000 -h " + Path.of(image).getParent());
        VpnTestCluster.until(
                "the web server answers",
                () -> lab.master.exitOf(COMMAND, "curl -sfI http://127.0.0.1:8000/debian.qcow2") == 0);
        String command = "image import debian-12 http://127.0.0.1:8000/debian.qcow2";
        assertThat(lab.refused(command)).contains("requires --checksum");
        assertThat(lab.refused("image import wrong %s --checksum sha256:%s"
                        .formatted(TestImages.path("tiny.iso"), "0".repeat(64))))
                .contains("Nothing was imported");
        String sum = lab.master.run(COMMAND, "sha512sum <" + image).substring(0, 128);
        assertThat(lab.covey(command + " --checksum sha512:" + sum)).contains("Imported image debian-12");
    }

    private static void boots(GuestLab lab) {
        lab.master.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
        lab.covey("instance create web-1 --vm --image debian-12 --cpu 2 --memory 512M --disk 2G"
                + " --ssh-key /root/key.pub --port 2222:22 --node master");
        awaitLogin(lab, lab.master);
        assertThat(ssh(lab, lab.master, "cloud-init status --wait --long")).contains("status: done");
        assertThat(ssh(lab, lab.master, "whoami; hostname; nproc; sudo id -u")).isEqualTo("debian\nweb-1\n2\n0");
        assertThat(Long.parseLong(ssh(lab, lab.master, "findmnt -bno SIZE /")))
                .as("the root file system, which has 1 GiB in the image")
                .isGreaterThan(1800L << 20);
        awaitAddress(lab, lab.master);
    }

    private static void moves(GuestLab lab, LabHost other) {
        String boot = ssh(lab, lab.master, "echo kept >file; " + BOOT_ID);
        lab.covey("instance update web-1 --node=");
        System.out.println(lab.master.run(BOOT, lab.machines.command("instance migrate web-1 other")));
        assertThat(lab.workerOf("web-1")).isEqualTo("other");
        awaitLogin(lab, other);
        assertThat(ssh(lab, other, "sync; sudo sysctl -q vm.drop_caches=3; cat file; " + BOOT_ID))
                .isEqualTo("kept\n" + boot);
        awaitAddress(lab, other);
    }

    private static void shutsDown(GuestLab lab, LabHost worker) {
        lab.covey("instance update web-1 --shutdown-timeout 4m");
        lab.master.run(COMMAND, lab.machines.command("instance stop web-1 --timeout 5m"));
        assertThat(GuestLab.qemuCount(worker)).isZero();
        // The image's root partition begins at 16 MiB.
        assertThat(worker.run(
                        "dumpe2fs -h \"$(ls /var/lib/covey/guests/volumes/data/*)?offset=%d\"".formatted(16 << 20)))
                .as("a file system that was unmounted")
                .contains("has_journal")
                .doesNotContain("needs_recovery");
    }

    private static void awaitAddress(GuestLab lab, LabHost worker) {
        String address = ssh(lab, worker, "ip -4 -o address show eth0").replaceAll("(?s).* inet ([0-9.]+).*", "$1");
        VpnTestCluster.until(
                "the guest agent reports " + address,
                () -> lab.api("instances/web-1")
                        .at("/status/applied/addresses")
                        .toString()
                        .contains(address));
    }

    private static void awaitLogin(GuestLab lab, LabHost worker) {
        await("a login as debian")
                .atMost(BOOT)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> {
                    ShellRunner.Result login = lab.master.result(COMMAND, sshCommand(worker, "true"));
                    assertThat(login.exit())
                            .as(() -> login.output() + lab.machines.tried(lab.master, "instance logs web-1"))
                            .isZero();
                });
    }

    private static String ssh(GuestLab lab, LabHost worker, String script) {
        return lab.master.run(COMMAND, sshCommand(worker, script)).strip();
    }

    /** The alias makes ssh insist on the same host key on every worker. */
    private static String sshCommand(LabHost worker, String script) {
        return "ssh -n -i /root/key -p 2222 -o BatchMode=yes -o ConnectTimeout=60 -o LogLevel=error -o HostKeyAlias=web-1 -o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=/root/known debian@%s '%s'"
                .formatted(worker.address(), script);
    }
}
