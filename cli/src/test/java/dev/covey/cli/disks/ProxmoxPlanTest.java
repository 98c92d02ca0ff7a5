package dev.covey.cli.disks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.api.Api;
import dev.covey.model.guests.GuestInterface;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProxmoxPlanTest {

    private static final String DISK = "scsi0: local-lvm:vm-100-disk-0,size=8G\n";

    private static ProxmoxPlan plan(String text) {
        return new ProxmoxPlan(ProxmoxConfig.parse(text), Map.of("vmbr1", "br1"));
    }

    @Test
    void aMachineKeepsItsIdentityAndBootsFromItsBootDisk() {
        ProxmoxPlan plan = plan("""
                #the shop
                bios: ovmf
                boot: order=ide2;virtio1;net0
                cores: 2
                sockets: 2
                memory: 4096
                efidisk0: local:100/vm-100-disk-2.qcow2,efitype=4m
                ide2: none,media=cdrom
                net0: virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20
                net2: model=e1000,macaddr=BC:24:11:00:00:02,bridge=vmbr1
                scsi0: local-lvm:vm-100-disk-0,size=8G
                virtio1: local:100/vm-100-disk-1.qcow2,serial=boot
                smbios1: uuid=0F0E5A52-5D4B-4B7B-9F6A-0123456789AB

                [before]
                memory: 64
                """);

        Api.CreateInstanceRequest request = plan.request("shop");
        assertThat(List.of(request.cpuMillis(), request.memoryBytes()))
                .extracting(Number::longValue)
                .containsExactly(4000L, 4L << 30);
        assertThat(request.uuid()).isEqualTo("0f0e5a52-5d4b-4b7b-9f6a-0123456789ab");
        assertThat(request.diskBus()).isEqualTo("virtio");
        assertThat(request.volumesJson()).hasToString("""
                [{"volume":"shop-virtio1","path":"/","serial":"boot"},\
                {"volume":"shop-scsi0","bus":"scsi","serial":"drive-scsi0"}]""");
        assertThat(plan.disks()).extracting(ProxmoxDisk::format).containsExactly("qcow2", "raw");
        assertThat(plan.cards())
                .containsExactly(
                        new GuestInterface("vmbr0", "bc:24:11:00:00:01", 20, GuestInterface.CardModel.VIRTIO, 18),
                        new GuestInterface("br1", "bc:24:11:00:00:02", 0, GuestInterface.CardModel.E1000, 20));
        assertThat(plan.firmwareVariables()).isPresent();
        assertThat(plan.verdicts()).hasSize(14);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu: x86-64-v2-AES                               | KEPT    | ''
            cpu: EPYC,flags=+aes                             | CHANGED | no option flags
            ostype: win11                                    | CHANGED | UTC
            onboot: 1                                        | CHANGED | starts again
            ide0: local:100/vm-100-disk-1.raw                | CHANGED | SATA
            sata0: local:vm-100-disk-1,cache=none,ssd=1      | CHANGED | cache, ssd
            scsi3: local:vm-100-disk-3,ro=1                  | REFUSED | can write
            net0: virtio=BC:24:11:00:00:01,bridge=a,trunks=5 | REFUSED | trunks
            boot: order=net0                                 | CHANGED | network
            ide2: local-lvm:vm-100-cloudinit,media=cdrom     | CHANGED | cloud-init
            net0: virtio=BC:24:11:00:00:01,bridge=a,firewall=1 | CHANGED | firewall
            net0: ne2k_pci=BC:24:11:00:00:01,bridge=a        | CHANGED | e1000
            net0: virtio=BC:24:11:00:00:01,bridge=a,tag=5000 | REFUSED | vlan
            scsi1: /dev/sdb                                  | REFUSED | device of the host
            hostpci0: 01:00                                  | REFUSED | through
            tpmstate0: local:vm-100-disk-3                   | REFUSED | recovery key
            of-a-later-release: 1                            | REFUSED | no such setting
            """)
    void everySettingGetsAVerdict(String line, SettingVerdict.Outcome outcome, String note) {
        ProxmoxPlan plan = plan(DISK + line);

        assertThat(plan.verdicts().getLast().outcome()).isEqualTo(outcome);
        assertThat(plan.verdicts().getLast().note()).contains(note);
        assertThat(plan.obstacles()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DISK + "lock: suspended",
                DISK + "arch: aarch64",
                DISK + "memory: much",
                "memory: 512",
                "rootfs: local:subvol-100-disk-0"
            })
    void someMachinesCannotCome(String text) {
        assertThat(plan(text).obstacles()).isNotEmpty();
    }

    @Test
    void aPasswordIsNotShown() {
        assertThat(plan(DISK + "cipassword: $5$hash").verdicts().toString()).doesNotContain("hash");
    }
}
