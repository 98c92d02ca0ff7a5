package dev.covey.model.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ContainerPrivilegesTest {
    @Test
    void spellingAndOrderOfCapabilitiesDoNotMatter() {
        assertThat(new ContainerPrivileges(List.of("cap_net_raw", "MKNOD", "NET_RAW"), 9).capabilities())
                .containsExactly("MKNOD", "NET_RAW");
    }

    @Test
    void otherCapabilitiesAndUnlimitedProcessesAreRefused() {
        assertThatThrownBy(() -> new ContainerPrivileges(List.of("SYS_ADMIN"), 9))
                .hasMessageContaining("capabilities");
        assertThatThrownBy(() -> new ContainerPrivileges(List.of(), 0)).hasMessageContaining("maxProcesses");
    }
}
