package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the suite of volume backends in a guest, because this kernel may lack what they need. */
@Tag("long")
@Timeout(3600)
@Tag("integration")
final class StorageGuestTest {

    /** Skips a suite that erases /dev/vda, unless this class has started it. Turns the guest's loopback on. */
    static void requireGuest() throws IOException {
        Assumptions.assumeTrue(
                Files.readString(Path.of("/proc/cmdline")).contains("covey_guest="),
                "runs only inside tools/test/storage-guest");
        VolumeBackendConformance.PROGRAMS.output("ip", "link", "set", "lo", "up");
    }

    @Test
    void lvmThinPassesTheConformanceSuite() throws IOException {
        passes(LvmThinConformance.class);
    }

    @Test
    void zfsPassesTheConformanceSuite() throws IOException {
        passes(ZfsConformance.class);
    }

    @Test
    void nfsPassesTheConformanceSuite() throws IOException {
        passes(NfsConformance.class);
    }

    private static void passes(Class<? extends VolumeBackendConformance> suite) throws IOException {
        HostPrograms programs = VolumeBackendConformance.PROGRAMS;
        Assumptions.assumeTrue(
                programs.output("id", "-u").equals("0")
                        && Files.exists(Path.of("/usr/lib/qemu/virtiofsd"))
                        && System.getProperty("os.arch").equals("amd64"),
                "needs root and QEMU on Debian 12 for amd64");

        String console = programs.within(TimeLimit.of(Duration.ofHours(1)))
                .output(
                        "bash",
                        System.getProperty("covey.root") + "/tools/test/storage-guest",
                        System.getProperty("java.home") + "/bin/java",
                        "@" + System.getProperty("covey.root") + "/tools/test/jvm.options",
                        "-Xmx400m",
                        "-XX:-UsePerfData",
                        "-Djava.io.tmpdir=/run/tmp",
                        "--class-path=" + System.getProperty("java.class.path"),
                        "org.junit.platform.console.ConsoleLauncher",
                        "execute",
                        "--disable-ansi-colors",
                        "--details-theme=ascii",
                        "--select-class=" + suite.getName());

        assertThat(console)
                .containsPattern(" [1-9]\\d* tests successful")
                .contains(" 0 tests aborted", " 0 tests failed");
    }
}
