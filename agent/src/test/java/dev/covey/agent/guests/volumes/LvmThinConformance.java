package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.wire.v1.PoolItem;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Runs the suite on LVM. {@link StorageGuestTest} starts it inside a guest. */
final class LvmThinConformance extends VolumeBackendConformance {

    /** The longest name that the backend accepts. */
    private static final String GROUP = "a-volume-group-with-a-longish-name";

    /** /etc is read-only here, as it is for Covey's unit. */
    private static final String NO_BACKUP = "--config=backup { backup = 0 archive = 0 }";

    private static final String SCAN = "--config=devices/scan_lvs=1";

    @Override
    PoolItem createPool(Path scratch) throws IOException {
        StorageGuestTest.requireGuest();
        PROGRAMS.output("vgcreate", GROUP, "/dev/vda");
        // An empty pool's metadata counts as a tenth full, so the tests' data must fill more than that.
        PROGRAMS.output("lvcreate", NO_BACKUP, "--thin", "--size=400M", GROUP + "/data");
        return PoolItem.newBuilder()
                .setId("pool")
                .setDriver("lvmThin")
                .setSource(GROUP + "/data")
                .build();
    }

    /** The pool ends with the guest. */
    @Override
    void destroyPool() {}

    @Override
    void detachPool() throws IOException {
        PROGRAMS.output("vgchange", NO_BACKUP, "--activate=n", GROUP);
        PROGRAMS.output("vgexport", NO_BACKUP, GROUP);
    }

    @Override
    void attachPool() throws IOException {
        PROGRAMS.output("vgimport", NO_BACKUP, GROUP);
        PROGRAMS.output("vgchange", NO_BACKUP, "--activate=ay", GROUP);
        assertThat(PROGRAMS.output("dmsetup", "ls")).doesNotContain("covey");
    }

    @Override
    String listPool() throws IOException {
        return PROGRAMS.output("lvs", "--options=lv_name", GROUP);
    }

    @Override
    boolean expectsInstantSnapshots() {
        return true;
    }

    @Test
    void theHostDoesNotSeeTheVolumeGroupOfAGuest() throws IOException {
        backend().create(copy, 4 * SIZE, disk -> PROGRAMS.output("vgcreate", SCAN, "inner", disk.toString()));

        assertThat(PROGRAMS.output("vgs", SCAN)).contains("inner");
        assertThat(PROGRAMS.output("vgs")).doesNotContain("inner");
    }

    @Test
    void aPoolThatIsNotThinOrDoesNotZeroIsRefused() throws IOException {
        PROGRAMS.output("lvcreate", NO_BACKUP, "--thin", "--size=8M", "--zero=n", GROUP + "/dirty");
        PROGRAMS.output("lvcreate", NO_BACKUP, "--size=4M", "--name=plain", GROUP);

        assertThatThrownBy(() -> inspect(GROUP + "/dirty")).hasMessageContaining("--zero y");
        assertThatThrownBy(() -> inspect(GROUP + "/plain")).hasMessageContaining("no thin pool");
        assertThatThrownBy(() -> inspect(GROUP + "s/data")).hasMessageContaining("40 characters");
        assertThatThrownBy(() -> inspect("nowhere/data")).hasMessageContaining("not found");
    }

    private static void inspect(String source) throws IOException {
        new LvmThinBackend(source, "node", PROGRAMS).inspect(true);
    }
}
