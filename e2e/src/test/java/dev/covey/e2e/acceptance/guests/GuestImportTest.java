package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.e2e.lab.TestImages;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * Machines that plain QEMU has run come over unchanged. Proxmox VE cannot be installed in a lab, so a host with sshd,
 * QEMU's tools and two scripts stands for it.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestImportTest {

    private static final Duration BOOT = Duration.ofMinutes(15);
    private static final String MAC = "bc:24:11:00:00:01";
    private static final String SMBIOS_UUID = "0f0e5a52-5d4b-4b7b-9f6a-0123456789ab";
    private static final String VARIABLE = "/sys/firmware/efi/efivars/Own-" + SMBIOS_UUID;

    /** Asks for the guest's address with a VLAN tag, or 0 for none, and prints the tag and the sender of the answer. */
    private static final String ARP = """
            import socket, struct, sys
            vlan, own = int(sys.argv[1]), bytes.fromhex('02aa00000001')
            s = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
            s.setsockopt(263, 8, 1)  # PACKET_AUXDATA
            s.bind(('eth0', 0))
            s.send(b'\\xff' * 6 + own + (struct.pack('!HH', 0x8100, vlan) if vlan else b'')
                   + bytes.fromhex('08060001080006040001') + own + bytes([10, 20, 0, 99, *bytes(6), 10, 20, 0, 5]))
            while True:
                frame, extra, _, _ = s.recvmsg(2000, 100)
                if frame[:6] == own:
                    sys.exit(print(struct.unpack_from('H', extra[0][2], 16)[0], frame[6:12].hex(':')))
            """;

    record Hosts(GuestLab lab, LabHost other, LabHost proxmox) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = new GuestLab(machines, true);
        return new Hosts(lab, lab.workers("other").getFirst(), machines.host("proxmox", 30));
    });

    private final GuestLab lab = CLUSTER.get().lab();
    private final LabHost proxmox = CLUSTER.get().proxmox();

    @Test
    @Order(1)
    void anUploadSkipsHolesAndGoesOnAfterInterruptions() {
        lab.master.run(
                "cd /root; head -c 300M /dev/urandom >big.raw; truncate -s 3G big.raw; echo end >>big.raw; truncate -s 3076M big.raw");
        String command = "volume import big /root/big.raw --on other";
        interrupt(command);
        assertThat(lab.refused("instance create early --volume big:/")).contains("is not finished");

        lab.killAgent(CLUSTER.get().other());
        lab.startAgent(CLUSTER.get().other());
        lab.master.run("dd if=/dev/zero of=/root/big.raw bs=1M count=4 conv=notrunc");
        assertThat(interrupt(command)).contains("the disk has changed");

        assertThat(lab.covey(command))
                .contains("that have arrived earlier")
                .doesNotContain("has changed", "298 MiB of data");
        String volume = "/var/lib/covey/guests/volumes/data/*";
        assertThat(CLUSTER.get().other().run(BOOT, "cksum <" + volume))
                .isEqualTo(lab.master.run(BOOT, "cksum </root/big.raw"));
        assertThat(Integer.parseInt(CLUSTER.get()
                        .other()
                        .run("du -m %s | cut -f1".formatted(volume))
                        .strip()))
                .isLessThan(310);
        assertThat(lab.refused(command)).contains("already");
        lab.covey("volume delete big");
        lab.covey("trash empty big --forever");
    }

    /** Kills an upload once the worker has synced a part of it, and returns its output. */
    private String interrupt(String command) {
        LabHost worker = CLUSTER.get().other();
        String record = "cat /var/lib/covey/guests/volumes/records/*/upload 2>/dev/null || :";
        String before = worker.run(record);
        try (RunningProcess upload = lab.machines.start(lab.master, "upload-" + before.length(), command)) {
            await("a part has arrived")
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(50))
                    .untilAsserted(() -> assertThat(worker.run(record))
                            .as(upload::output)
                            .isNotBlank()
                            .isNotEqualTo(before));
            return upload.output();
        }
    }

    @Test
    @Order(2)
    void aMachineBootsFromSataMigratesAndKeepsItsIdentityInARestore() {
        lab.master.run("""
                cd /root; echo passphrase >pass; qemu-img convert -O vmdk %s old.vmdk
                printf '%%s\\n' 'memory: 128' 'ide0: local:101/vm-101-disk-0.vmdk' \\
                    'net0: virtio=BC:24:11:00:00:02,bridge=vmbr0,tag=20' \\
                    'net1: e1000=BC:24:11:00:00:03,bridge=vmbr0' >101.conf
                """.formatted(TestImages.path("tiny.qcow2")));
        assertThat(lab.covey(
                        "import proxmox /root/101.conf --disk ide0=/root/old.vmdk --name peer --node other --start"))
                .contains("SATA instead of IDE");
        // It has no driver for the disk from which its firmware has loaded it.
        assertThat(
                        lab.awaitExec(
                                "peer",
                                "ls /sys/block; cat /sys/class/net/eth0/address /sys/bus/pci/devices/*:07.0/class /sys/bus/pci/devices/*:13.0/vendor"))
                .contains("bc:24:11:00:00:02", "0x010601", "0x8086")
                .doesNotContain("sda", "sr0");
        lab.covey("export instance >/root/peer.yaml");
        assertThat(lab.master.run("cat /root/peer.yaml")).contains("peer-ide0", "QM00001", "bc:24:11:00:00:02");
        assertThat(lab.covey("apply -f /root/peer.yaml")).contains("unchanged");
        lab.covey("snapshot create peer first");
        lab.covey("instance migrate peer master");

        assertThat(lab.refused(
                        "instance create twin %s --interface vmbr0,mac=BC:24:11:00:00:02".formatted(GuestLab.TINY)))
                .contains("is in use by instance 'peer'");
        assertThat(lab.refused("instance update peer --port 8080:80")).contains("needs the routed interface");
        lab.covey("backup repository add local --to /root/backups --on master --passphrase-file /root/pass");
        lab.covey("backup instance save peer");
        JsonNode identity = identity("peer");
        assertThat(lab.covey("backup instance restore peer second --stopped")).contains("new MAC addresses");
        assertThat(identity("second").findValuesAsString("mac"))
                .doesNotContainAnyElementsOf(identity.findValuesAsString("mac"));
        assertThat(identity("second").path("smbiosUuid")).isNotEqualTo(identity.path("smbiosUuid"));

        lab.covey("instance update peer --shutdown-timeout 1s");
        lab.covey("instance delete peer --yes");
        lab.covey("backup instance restore peer peer --on other");
        assertThat(identity("peer")).isEqualTo(identity);
        assertThat(lab.awaitExec("peer", "cat /sys/class/dmi/id/product_uuid"))
                .isEqualTo(identity.path("smbiosUuid").asString());
    }

    private JsonNode identity(String instance) {
        return lab.api("instances/" + instance).at("/guest/identity");
    }

    @Test
    @Order(3)
    void debianAnswersAtItsStaticAddressInItsVlan() {
        installDebian();
        lab.master.run(
                "mkdir -p /root/.ssh; ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519; echo 'StrictHostKeyChecking no' >/root/.ssh/config");
        lab.machines.startSshd(
                proxmox, lab.master.run("cat /root/.ssh/id_ed25519.pub").strip());
        String command = "import proxmox 100 --host root@%s --node master --start".formatted(proxmox.address());
        String source = proxmox.run(BOOT, "cksum /srv/vm-100-*");

        proxmox.run("echo status: running >/srv/status");
        assertThat(lab.refused(command)).contains("is not stopped");
        proxmox.run("echo status: stopped >/srv/status");
        System.out.println(lab.master.run(BOOT, lab.machines.command(command)));

        assertThat(proxmox.run(BOOT, "cksum /srv/vm-100-*")).isEqualTo(source);
        proxmox.run("cat >/root/arp.py <<'END'\n%sEND".formatted(ARP));
        await("an answer in VLAN 20").atMost(BOOT).until(() -> arp(20).equals("20 " + MAC));
        assertThat(arp(0) + arp(21)).isEmpty();
        lab.exec("peer", "ip address add 10.20.0.6/24 dev eth0; ip link set eth0 up");
        assertThat(lab.awaitExec("peer", "sleep 3 | nc 10.20.0.5 22 | grep SSH"))
                .contains("Debian");
        assertThat(lab.awaitExec(
                        "shop",
                        "cat /mnt/file %s /sys/class/dmi/id/product_uuid; hostname; sha256sum -c /root/sums"
                                .formatted(VARIABLE)))
                .contains("on the second disk", "in the firmware", SMBIOS_UUID, "original");
    }

    private String arp(int vlan) {
        return proxmox.tried(Duration.ofMinutes(1), "timeout 3 python3 /root/arp.py " + vlan)
                .strip();
    }

    /** Boots Debian once in plain QEMU, where cloud-init configures it, and describes it as Proxmox would. */
    private void installDebian() {
        proxmox.run(BOOT, """
                set -e; mkdir -p /srv /etc/pve/qemu-server; cd /srv
                cp %1$s vm-100-disk-0.qcow2; truncate -s 100M vm-100-disk-1
                cp /usr/share/OVMF/OVMF_VARS_4M.fd vm-100-disk-2
                printf 'instance-id: a\\nlocal-hostname: original\\n' >meta-data
                cat >network-config <<'END'
                {version: 1, config: [{type: physical, name: lan, mac_address: '%2$s',
                  subnets: [{type: static, address: 10.20.0.5/24}]}]}
                END
                cat >user-data <<'END'
                #!/bin/sh
                mkfs.ext4 -q /dev/vda; echo '/dev/disk/by-id/virtio-data /mnt ext4 defaults 0 2' >>/etc/fstab
                mount /dev/vda /mnt; echo on the second disk >/mnt/file
                printf '\\007\\0\\0\\0in the firmware' >/tmp/value; cp /tmp/value %4$s
                sha256sum /etc/ssh/ssh_host_* /etc/network/interfaces.d/* >/root/sums; poweroff
                END
                genisoimage -quiet -volid cidata -joliet -rock -output vm-100-cloudinit *-data network-config
                qemu-system-x86_64 -m 512 -nodefaults -display none -serial file:serial.log -uuid %3$s \\
                    -drive if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.fd \\
                    -drive if=pflash,format=raw,file=vm-100-disk-2 -device virtio-rng-pci -device virtio-scsi-pci \\
                    -drive if=none,id=a,file=vm-100-disk-0.qcow2 -device scsi-hd,drive=a,bootindex=1 \\
                    -drive if=none,id=b,format=raw,file=vm-100-disk-1 -device virtio-blk-pci,drive=b,serial=data \\
                    -drive if=none,id=c,media=cdrom,format=raw,file=vm-100-cloudinit -device scsi-cd,drive=c \\
                    -nic user,model=virtio,restrict=on,mac=%2$s
                cat >/etc/pve/qemu-server/100.conf <<'END'
                bios: ovmf
                boot: order=scsi0
                efidisk0: local:vm-100-disk-2,efitype=4m
                ide2: local:vm-100-cloudinit,media=cdrom
                memory: 512
                name: shop
                net0: virtio=%2$s,bridge=vmbr0,tag=20
                scsi0: local:vm-100-disk-0.qcow2,size=1G
                smbios1: uuid=%3$s
                virtio1: local:vm-100-disk-1,serial=data,size=100M
                END
                printf '#!/bin/sh\\ncat /srv/status\\n' >/usr/bin/qm
                printf '#!/bin/sh\\necho /srv/${2#*:}\\n' >/usr/bin/pvesm; chmod +x /usr/bin/qm /usr/bin/pvesm
                """.formatted(TestImages.path("debian.qcow2"), MAC, SMBIOS_UUID, VARIABLE));
    }
}
