package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** An administrator's routine work on a cluster with one master, under systemd and with the real apt. */
@Tag("acceptance")
@Tag("long")
final class GuestHostRoutineTest {

    private static final Duration BOUND = Duration.ofMinutes(5);

    /** Installs version 1 of a package, and offers version 2, which asks for a reboot. */
    private static final String UPDATE = """
            set -e; mkdir -p /srv/updates /root/deb/DEBIAN; cd /root/deb
            printf '#!/bin/sh\\n[ -z "$2" ] || touch /run/reboot-required\\n' >DEBIAN/postinst
            chmod 755 DEBIAN/postinst
            for version in 1 2; do
                printf 'Package: patch-me\\nVersion: %s\\nArchitecture: all\\nMaintainer: a\\nDescription: a\\n' \\
                    $version >DEBIAN/control
                dpkg-deb -b . /srv/updates/$version.deb
            done
            cd /srv/updates; dpkg -i 1.deb; apt-ftparchive packages . >Packages
            rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list; sync
            """;

    @Test
    void aClusterIsExtendedBackedUpPatchedAndRebooted() {
        TestMachines.play(machines -> {
            GuestLab lab = GuestLab.masterUnderSystemd(machines);
            masterBecomesAWorker(lab);
            LabHost worker = joinWhileTheMasterRestarts(lab);
            backupNeedsItsDisk(lab);
            patchAndReboot(lab, worker);
            uninstallLeavesNoContainer(lab);
        });
    }

    private static void masterBecomesAWorker(GuestLab lab) {
        lab.covey("node update master --role master,worker");
        lab.covey("instance create kept --image web --node master -- sleep 1d");
        assertThat(lab.refused("node update master --role master")).contains("instance 'kept'");
    }

    private static LabHost joinWhileTheMasterRestarts(GuestLab lab) {
        LabHost worker = lab.host("worker");
        String string = lab.machines.value(lab.master, "join-info --role worker");
        lab.master.run(BOUND, "systemctl stop covey");
        RunningProcess join =
                worker.start("join", "env " + lab.machines.command("join --service --node-name worker " + string));
        VpnTestCluster.until("it waits", () -> join.output().contains("in case it is restarting"));
        lab.master.run(BOUND, "systemctl start covey");
        assertThat(join.await(BOUND)).as(join::output).isZero();
        return worker;
    }

    private static void backupNeedsItsDisk(GuestLab lab) {
        lab.master.run("mkdir -p /mnt/disk; mount -t tmpfs disk /mnt/disk; echo a long passphrase >/root/pass");
        lab.covey("backup schedule --to /mnt/disk/covey --every 0h --passphrase-file /root/pass");
        lab.covey("backup save");
        lab.master.run("umount /mnt/disk");
        assertThat(lab.refused("backup save")).contains("/mnt/disk is not mounted");
        assertThat(lab.master.run("ls /mnt/disk")).isEmpty();
    }

    private static void patchAndReboot(GuestLab lab, LabHost worker) {
        lab.covey("instance create moved --image web --class singleton --shutdown-timeout 1s -- sleep 1d");
        String home = lab.workerOf("moved");
        worker.run(BOUND, UPDATE);
        lab.master.run(BOUND, UPDATE + "mv /srv/updates /srv/away");
        assertThat(lab.covey("node reboot --all --update --plan"))
                .containsSubsequence("'worker' installs", "'master' installs", "API is unavailable");

        String operation = Json.readTree(Json.utf8(lab.machines.value(
                        lab.master, "node reboot --all --update --if-needed --yes --no-wait -o json")))
                .path("id")
                .asString();
        VpnTestCluster.until(
                "it runs", () -> lab.refused("node reboot master --yes").contains("a reboot is running"));
        cyclePower(lab, worker);
        assertThat(lab.awaitEnd(operation).path("result").asString())
                .contains("Node 'master' could not install its updates");

        lab.master.run("mv /srv/away /srv/updates");
        lab.covey("operation retry --no-wait " + operation);
        cyclePower(lab, lab.master);
        JsonNode status = lab.awaitEnd(operation);
        System.out.println(status.path("log"));
        assertThat(status.path("result").asString()).isEqualTo("2 machines updated and rebooted if needed");
        assertThat(status.path("log").toString())
                .containsOnlyOnce("rebooting 'worker'")
                .contains("moving 'moved' back");
        assertThat(lab.workerOf("moved")).isEqualTo(home);
        assertThat(lab.api("instances").findValuesAsString("state"))
                .contains("Running")
                .doesNotContain("Stopped", "Pending");
        assertThat(worker.run("dpkg-query -W patch-me")).contains("2");

        worker.run(BOUND, "touch /run/reboot-required; systemctl restart covey");
        VpnTestCluster.until("the list shows it", () -> lab.covey("nodes").contains("needs reboot"));
    }

    private static void uninstallLeavesNoContainer(GuestLab lab) {
        assertThat(lab.master.run(BOUND, "podman ps -aq")).isNotBlank();
        lab.covey("uninstall --yes");
        assertThat(lab.master.run(BOUND, "podman ps -aq")).isBlank();
    }

    private static void cyclePower(GuestLab lab, LabHost node) {
        await(node.name() + " reboots")
                .atMost(BOUND)
                .pollInterval(Duration.ofSeconds(1))
                .until(node::awaitsReboot);
        node.powerOff();
        lab.boot(node);
        node.run("systemctl start multi-user.target");
    }
}
