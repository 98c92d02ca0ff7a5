package dev.covey.agent.guests.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.json.Json;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MachineItem;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

final class QemuInstallationTest {

    private static final InstanceItem GUEST = InstanceItem.newBuilder()
            .setId("db")
            .setCpuMillis(8000)
            .setMemoryBytes(1 << 30)
            .setMachine(MachineItem.newBuilder().setNoCloudInit(true))
            .build();

    private static QemuInstallation on(String vendor, String... features) {
        ObjectNode properties = Json.object().put("vendor", vendor);
        Stream.of(features).forEach(feature -> properties.put(feature, true));
        return QemuInstallation.of(Path.of("qemu"), "7.2", "kvm", properties);
    }

    private static String option(String name, VirtualHardware hardware) {
        List<String> words = QemuInstallation.arguments("db", hardware, false);
        return words.get(words.indexOf(name) + 1);
    }

    @Test
    void aGuestGetsTheProtectionsOfItsVendorAndMovesOnlyWhereTheyAre() {
        QemuInstallation intel = on("GenuineIntel", "pcid", "spec-ctrl", "ssbd", "md-clear", "ibpb");
        VirtualHardware hardware = VirtualHardware.atBoot(GUEST, intel);
        assertThat(option("-cpu", hardware)).endsWith(",md-clear=on,pcid=on,spec-ctrl=on,ssbd=on");
        assertThat(intel.incompatibility(hardware.boot())).isEmpty();
        assertThat(on("GenuineIntel", "pcid").incompatibility(hardware.boot()))
                .get()
                .asString()
                .contains("spec-ctrl");
        assertThat(option("-cpu", VirtualHardware.atBoot(GUEST, on("AuthenticAMD", "ibpb", "pcid"))))
                .endsWith("svm=off,ibpb=on");
    }

    @Test
    void processorsAreCoresOfOneSocketUnlessTheGuestHasBootedWithSeveral() {
        VirtualHardware hardware = VirtualHardware.atBoot(GUEST, on("AuthenticAMD"));
        assertThat(option("-smp", hardware)).isEqualTo("8,sockets=1,cores=16,threads=1,maxcpus=16");
        JsonNode stored = Json.tree(hardware);
        ((ObjectNode) stored.get("boot")).remove("oneSocket");
        assertThat(option("-smp", Json.read(stored, VirtualHardware.class)))
                .isEqualTo("8,sockets=16,cores=1,threads=1,maxcpus=16");
    }
}
