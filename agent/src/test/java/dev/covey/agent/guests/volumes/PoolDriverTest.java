package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.wire.v1.PoolItem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class PoolDriverTest {

    private static VolumeBackend open(String driver, String source) {
        return new VolumeStore("node", Path.of("unused"), new HostPrograms(""), IdGenerator.secure())
                .backend(PoolItem.newBuilder()
                        .setDriver(driver)
                        .setSource(source)
                        .build());
    }

    @Test
    void lvmAndZfsKeepVolumesOnTheirDevices() {
        assertThat(open(EnumNames.of(PoolSpec.Driver.LVM_THIN), "pve/data").path("v-0"))
                .hasParentRaw(Path.of("/dev/pve"));
        assertThat(open(EnumNames.of(PoolSpec.Driver.ZFS), "tank/covey").path("v-0"))
                .hasParentRaw(Path.of("/dev/zvol/tank/covey", BlockDevices.prefix("node") + "disks"));
    }

    @Test
    void everyPoolDriverHasABackend() {
        for (PoolSpec.Driver driver : PoolSpec.Driver.values()) {
            assertThat(open(EnumNames.of(driver), "a/b")).isNotNull();
        }
    }

    @Test
    void anUnknownDriverIsRefused() {
        assertThatThrownBy(() -> open("ceph", "/srv"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("does not know the pool driver 'ceph'");
    }
}
