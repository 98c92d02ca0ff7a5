package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.TestImages;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Virtual machines on one worker: they boot, change while they run, and outlive the agent. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class VirtualMachineTest {

    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIB6sW0Yv0zJ1m8Zq0m0kq3m7m2p1Qq5mX2b8cFvJ9k1A anna";
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(machines -> new GuestLab(machines, true));

    @Test
    @Order(1)
    void aMachineBootsConfinedWithItsNetworkAndUserData() {
        GuestLab lab = CLUSTER.get();
        lab.master.run("echo '%s' >/root/key.pub; printf '#!/bin/sh\\necho ran >/tmp/first\\n' >/root/first.sh"
                .formatted(KEY));
        lab.covey("network create back");
        assertThat(lab.covey(
                        "instance create vm %s --network back --port 8080:80 --ssh-key /root/key.pub --user-data /root/first.sh"
                                .formatted(GuestLab.TINY)))
                .contains("is running on 'master'");
        lab.awaitBoot("vm");
        String address = lab.api("instances/vm").path("address").asString();
        assertThat(lab.awaitExec("vm", "cat /tmp/first; hostname")).isEqualTo("ran\nvm");
        assertThat(lab.master.run("curl -sm 10 http://10.77.0.1:8080/")).contains("vm");
        assertThat(lab.covey("instance logs vm")).contains("GUEST READY");
        assertThat(lab.covey("instance exec vm -- ip address")).contains(address);
        VpnTestCluster.until(
                "the guest agent reports the address",
                () -> lab.api("instances/vm")
                        .at("/status/applied/addresses")
                        .toString()
                        .contains(address));

        lab.covey("instance create box --image web --memory 64M --network back -- httpd -f -h /bin");
        lab.awaitExec("box", "busybox timeout 5 busybox wget -q -O - http://vm/");
        lab.awaitExec("vm", "timeout 5 wget -q -O /dev/null http://box/sh");
        assertThat(lab.exec("vm", "timeout 20 wget -O /dev/null http://10.77.0.1:8443/ 2>&1; true"))
                .as("its worker")
                .contains("Connection refused");
        lab.covey("instance delete box --yes");

        String qemu = "/proc/$(pgrep qemu-system)";
        assertThat(lab.master.run("grep -E '^(Uid|Seccomp):' %s/status".formatted(qemu)))
                .doesNotContainPattern("Uid:\\s0\\s")
                .containsPattern("Seccomp:\\s2");
        assertThat(lab.master.run("ls %s/root/var/lib/covey %1$s/root/var/lib/covey/guests".formatted(qemu)))
                .doesNotContain("pki", "volumes");
    }

    @Test
    @Order(2)
    void cpuMemoryAndNetworkChangeWhileAMachineRuns() {
        GuestLab lab = CLUSTER.get();
        String boot = lab.exec("vm", BOOT_ID);
        assertThat(lab.covey(
                        "instance update vm --cpu 2 --memory 256M --port 8081:80 --bridge" + " vmbr0 --label tier=web"))
                .doesNotContain("After restart");
        lab.awaitExec("vm", "[ $(nproc) = 2 ] && [ $(awk '/MemTotal/ {print $2}' /proc/meminfo) -gt 150000 ]");
        lab.awaitExec("vm", "ip address replace 10.77.0.100/24 dev eth1 && ip link set eth1 up");
        assertThat(lab.master.run("curl -sm 10 http://10.77.0.100/; curl -sm 10" + " http://10.77.0.1:8081/"))
                .contains("vm\nvm");
        assertThat(lab.master.exitOf(Duration.ofSeconds(20), "curl -sm 5 http://10.77.0.1:8080/"))
                .isNotZero();

        assertThat(lab.machines.tried(lab.master, "instance update vm --port 8081:80 --port 8443:80"))
                .contains("Covey's HTTPS port");
        lab.master.run("printf '[OPTIONS]\\nenable: 1\\n' >/root/cluster.fw");
        assertThat(lab.machines.tried(lab.master, "firewall apply /root/cluster.fw --plan"))
                .contains("bridged cards of instance 'vm'");
        lab.covey("instance update vm --bridge=");
        lab.awaitExec("vm", "! ip link show eth1");
        assertThat(lab.covey("instance update vm --cpu 1 --memory 128M")).contains("After restart:", "cpu, memory");
        assertThat(lab.exec("vm", BOOT_ID)).isEqualTo(boot);
        lab.exec("vm", "echo kept >/data/file");
        assertThat(lab.covey("instance update vm --restart now")).doesNotContain("After restart");
        lab.awaitBoot("vm");
        assertThat(lab.exec("vm", "nproc; cat /data/file"))
                .as("after a clean shutdown")
                .isEqualTo("1\nkept");
    }

    @Test
    @Order(3)
    void aMachinesNetworkIsRepairedAfterOtherProgramsHaveChangedIt() {
        GuestLab lab = CLUSTER.get();
        lab.covey("instance update vm --bridge vmbr0");
        lab.awaitExec("vm", "ip address replace 10.77.0.100/24 dev eth1 && ip link set eth1 up");

        lab.master.run("""
                nft flush ruleset
                for tap in /sys/class/net/cvy-*/tun_flags; do
                    tap=${tap%/*} && ip link set ${tap##*/} down nomaster && ip address flush dev ${tap##*/}
                done
                """);

        String both = "curl -fsm 2 http://10.77.0.100/ && curl -fsm 2 http://10.77.0.1:8081/";
        VpnTestCluster.until("both cards answer", () -> lab.master.exitOf(Duration.ofSeconds(20), both) == 0);
        lab.covey("instance update vm --bridge=");
        lab.awaitExec("vm", "! ip link show eth1");
    }

    @Test
    @Order(3)
    void volumesAreAttachedGrownAndDetachedWhileAMachineRuns() {
        GuestLab lab = CLUSTER.get();
        lab.covey("volume create extra --size 8M");
        lab.covey("volume attach extra vm");
        String size = "[ $(cat /sys/class/scsi_disk/*:0:0:1/device/block/*/size) = %d ]";
        lab.awaitExec("vm", size.formatted(8 * 2048));
        lab.covey("volume update extra --size 16M");
        lab.awaitExec("vm", "echo 1 | tee /sys/class/scsi_disk/*:0:0:1/device/rescan; " + size.formatted(16 * 2048));
        assertThat(lab.refused("volume update extra --size 4M")).contains("cannot shrink");
        assertThat(lab.refused("volume delete extra --yes")).contains("is attached to instance 'vm'");
        assertThat(lab.refused("volume detach vm-root")).contains("boots from");
        lab.covey("volume detach extra");
        lab.awaitExec("vm", "! ls /sys/class/scsi_disk/*:0:0:1");
        lab.covey("volume delete extra");
        assertThat(TestMachines.trash(lab.master)).contains("extra");
    }

    @Test
    @Order(4)
    void aMachineOutlivesTheAgent() {
        GuestLab lab = CLUSTER.get();
        String boot = lab.exec("vm", BOOT_ID);
        lab.killAgent(lab.master);
        assertThat(lab.master.run("curl -sm 10 http://10.77.0.1:8081/")).contains("vm");
        lab.startAgent(lab.master);
        lab.master.run("pid=$(cat /var/lib/covey/run/ready); kill $pid; while kill -0 $pid 2>/dev/null; do"
                + " sleep 0.1; done");
        lab.startAgent(lab.master);
        assertThat(lab.awaitExec("vm", BOOT_ID)).isEqualTo(boot);
    }

    @Test
    @Order(5)
    void aMachineRollsBackToASnapshot() {
        GuestLab lab = CLUSTER.get();
        // Without a sync, the line is on the disk only if the guest agent froze the file system.
        lab.exec("vm", "echo before >/data/file");
        lab.covey("volume update vm-root --size 1G");
        lab.awaitExec("vm", "echo 1 >/sys/block/sda/device/rescan; grep -x 2097152 /sys/block/sda/size");
        lab.covey("volume snapshot vm-root good");
        assertThat(Integer.parseInt(lab.master
                        .run("du -m /var/lib/covey/guests/volumes/data/*@* | cut" + " -f1")
                        .strip()))
                .as("MiB that the snapshot takes")
                .isLessThan(100);
        lab.exec("vm", "echo after >/data/file");
        assertThat(lab.refused("volume rollback vm-root good --yes")).contains("covey instance stop vm");
        lab.covey("instance stop vm");
        assertThat(GuestLab.qemuCount(lab.master)).isZero();
        lab.covey("volume rollback vm-root good");
        lab.covey("instance start vm");
        lab.awaitBoot("vm");
        assertThat(lab.exec("vm", "cat /data/file")).isEqualTo("before");
        lab.covey("volume delete-snapshot vm-root good --yes");
        assertThat(lab.covey("volume snapshots vm-root")).contains("no snapshots");
    }

    @Test
    @Order(6)
    void aFrozenMachineThawsWithoutTheAgent() {
        GuestLab lab = CLUSTER.get();
        // The guest needs seconds to flush this, so the agent stops in the middle of the freeze.
        lab.exec("vm", "timeout 60 sh -c 'while :; do yes | head -c 12m >/data/big; done' >/dev/null 2>&1" + " &");
        lab.duringFreeze("vm-root", "sleep 0.2; kill -STOP $pid");
        assertThat(lab.master.run(
                        Duration.ofMinutes(2),
                        "curl -sm 100 -w ' after %{time_total} s' -d 'killall yes timeout;"
                                + " echo >/data/x && echo written'"
                                + " http://10.77.0.1:8081/cgi-bin/run | tee /root/written"))
                .contains("written");
        System.out.println(lab.master.run("cat /root/written"));
        lab.master.run(
                Duration.ofMinutes(2),
                "while pgrep -f '[c]ovey-freeze-guard' >/dev/null; do sleep 0.2; done; kill -CONT"
                        + " $(cat /var/lib/covey/run/ready)");
        lab.assertNoSnapshot("vm-root");
    }

    private static void awaitExit(GuestLab lab, String message) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(lab.api("instances/vm")
                                .at("/status/lastExit/message")
                                .asString(""))
                        .isEqualTo(message));
    }

    @Test
    @Order(7)
    void aMachineFollowsItsRestartPolicy() {
        GuestLab lab = CLUSTER.get();
        lab.master.run("pkill -9 qemu-system");
        awaitExit(lab, "Its QEMU process was killed by SIGKILL (exit code 137).");
        lab.awaitBoot("vm");
        lab.exec("vm", "(sleep 1; poweroff -f) >/dev/null 2>&1 &");
        lab.awaitState("vm", "Stopped");
        awaitExit(lab, "The guest powered itself off.");
        lab.covey("instance start vm");
        lab.awaitBoot("vm");
        lab.exec("vm", "touch /tmp/ignore-shutdown");
        lab.covey("instance update vm --shutdown-timeout 2s");
        assertThat(lab.covey("instance stop vm --timeout 40s")).contains("is stopped");
    }

    @Test
    @Order(8)
    void invalidSettingsAndImagesAreRefused() {
        GuestLab lab = CLUSTER.get();
        assertThat(lab.refused("instance create bad --vm --image web")).contains("qcow2, raw or ISO");
        assertThat(lab.refused("instance update vm --env A=b"))
                .contains("--env cannot be set for a virtual machine. Use user data");
        assertThat(lab.refused("instance update vm --memory 900G")).contains("free memory");
        assertThat(lab.refused("instance update vm --bridge nowhere")).contains("without the bridge nowhere");
        assertThat(lab.refused("instance create small --image tiny --memory 128M --disk 8M"))
                .contains("needs 64 MiB");
        lab.master.run("qemu-img create -q -f qcow2 -F raw -b /etc/passwd /root/thief.qcow2 4M");
        lab.covey("image import thief /root/thief.qcow2");
        assertThat(lab.refused("volume create loot --size 4M --on master --image thief"))
                .contains("refers to another file");
        lab.covey("volume update small-root --size 64M");
        lab.covey("instance rename small big");
        assertThat(lab.api("volumes/big-root").path("instanceName").asString()).isEqualTo("big");
        lab.covey("instance delete big --yes");
        lab.covey("volume delete loot --yes");
        // It has booted from the larger disk, and a worker deletes an instance after a grace
        // period.
        VpnTestCluster.until(
                "the deleted machine is gone",
                () -> lab.master
                                .run("ls /var/lib/covey/guests/machines")
                                .lines()
                                .count()
                        == 1);
    }

    @Test
    @Order(9)
    void machinesBootInOrderFromAnIsoAndWithUefi() {
        GuestLab lab = CLUSTER.get();
        lab.covey("image import installer " + TestImages.path("tiny.iso"));
        lab.covey(
                "instance create first --image installer --memory 160M --disk 16M --boot-order 1" + " --boot-delay 1h");
        lab.covey("instance create second --image tiny --memory 192M --disk 64M --firmware uefi"
                + " --boot-order 2 --no-wait");
        VpnTestCluster.until(
                "the second one waits",
                () -> lab.covey("instance explain second").contains("Waiting for instance 'first'"));
        lab.awaitExec("first", "! grep /data /proc/mounts && ip route | grep default");
        assertThat(GuestLab.qemuCount(lab.master)).isOne();
        assertThat(lab.covey("instance update first --image=")).doesNotContain("After restart");
        lab.covey("instance delete first --yes");
        lab.awaitExec("second", "ls /sys/firmware/efi");
    }

    @Test
    @Order(10)
    @Tag("long")
    void aMachineReturnsFromTheTrashWithItsDisk() {
        GuestLab lab = CLUSTER.get();
        lab.exec("second", "echo kept >/data/mark; sync");
        lab.covey("instance delete second");
        VpnTestCluster.until("it has stopped", () -> GuestLab.qemuCount(lab.master) == 0);
        lab.covey("trash restore instance/second");
        lab.awaitExec("second", "ls /sys/firmware/efi && grep kept /data/mark");
    }

    @Test
    @Order(11)
    void deletedMachinesLeaveNothingBehindOnceTheTrashIsEmptied() {
        GuestLab lab = CLUSTER.get();
        lab.covey("instance delete second");
        lab.covey("instance delete vm");
        assertThat(lab.covey("volume list")).contains("no volumes");
        assertThat(TestMachines.trash(lab.master)).contains("second", "vm");
        assertThat(GuestLab.disks(lab.master)).isNotEmpty();
        lab.covey("trash empty --forever");
        String leftovers = "pgrep -lr R,S,D 'qemu|dnsmasq'; ip -o link show type tun; nft list tables |"
                + " grep cvy-; cd /var/lib/covey/guests; find machines volumes/data"
                + " volumes/records isos -mindepth 1";
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(lab.master.run(leftovers)).isBlank());
    }
}
