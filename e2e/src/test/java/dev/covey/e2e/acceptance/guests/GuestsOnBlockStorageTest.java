package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.TestImages;
import dev.covey.node.fixtures.ShellRunner;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Virtual machines on LVM thin and ZFS. The node runs in a guest, whose kernel has both. */
@Tag("acceptance")
@Tag("long")
final class GuestsOnBlockStorageTest {

    @Test
    void aVirtualMachineIsClonedGrownAndRolledBack() {
        String _ = TestImages.path("tiny.qcow2"); // this machine can run guests
        List<String> command = List.of(
                System.getProperty("covey.root") + "/tools/test/storage-guest",
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "COVEY_JAVA_OPTS=" + BuiltProgram.flags(),
                "bash",
                Objects.requireNonNull(getClass().getResource("block-storage.sh"))
                        .getPath(),
                BuiltProgram.home() + "/bin/covey");

        ShellRunner.Result result = ShellRunner.run(Duration.ofHours(1), command);

        assertThat(result.exit()).as(result::output).isZero();
    }
}
